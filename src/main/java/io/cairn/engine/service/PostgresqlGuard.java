package io.cairn.engine.service;

import io.cairn.engine.fact.NodeFacts;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Condition;
import io.cairn.engine.step.ManagedFile;
import io.cairn.engine.step.Step;
import io.cairn.engine.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node from starting a PostgreSQL cluster that was upgraded on another node; see
 * postgresql-guard.sh.
 */
final class PostgresqlGuard {
  private static final ManagedFile SCRIPT =
      ManagedFile.whole(
          "/usr/local/lib/cairn/postgresql-guard.sh",
          Shell.resource(PostgresqlGuard.class, "postgresql-guard.sh"));

  // not cairn.conf, which the drop-in of an instance would override (systemd.unit(5))
  private static final ManagedFile DROP_IN =
      ManagedFile.whole(
          Units.path("postgresql@.service") + ".d/cairn-guard.conf",
          "[Service]\nExecStartPre=/bin/sh " + SCRIPT.path() + " %I\n");

  /** In the order of writing. */
  static final List<ManagedFile> FILES = List.of(SCRIPT, DROP_IN);

  private PostgresqlGuard() {}

  static boolean isOn(NodeName node, Cluster cluster) {
    return !services(node, cluster).isEmpty();
  }

  static Optional<Step> install(NodeName node, NodeFacts facts, Cluster cluster) {
    if (!isOn(node, cluster) || FILES.stream().allMatch(file -> file.isIn(facts))) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("service", "postgresql-guard", node)
            .says(
                "Keep PostgreSQL from starting a cluster that another node has upgraded",
                "the old data directory stays on the replicated file system")
            .runs(FILES.stream().map(Command::put).toList())
            .runs(Command.exec("systemctl", "daemon-reload"))
            .needs(Condition.node("packages", node))
            .build());
  }

  /** Nothing while another service needs the guard. A daemon-reload must follow. */
  static List<Command> removal(Layer.Service layer, NodeName node, Cluster cluster) {
    return services(node, cluster).equals(List.of(layer))
        ? List.of(Command.exec("rm", "--force", "--", DROP_IN.path(), SCRIPT.path()))
        : List.of();
  }

  private static List<Layer.Service> services(NodeName node, Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUpOn(node)).stream()
        .filter(layer -> PostgresqlClusters.appliesTo(layer, cluster))
        .toList();
  }
}
