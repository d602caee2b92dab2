package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Keeps a node from starting a PostgreSQL cluster that was upgraded on another node; see
 * postgresql-guard.sh. Also makes each instance wait for the layers below the service.
 */
final class PostgresqlGuard {
  private static final ManagedFile SCRIPT =
      ManagedFile.whole(
          "/usr/local/lib/cairn/postgresql-guard.sh",
          Shell.resource(PostgresqlGuard.class, "postgresql-guard.sh"));

  // not cairn.conf, which the drop-in of an instance would override (systemd.unit(5))
  private static final String DROP_IN = Units.path("postgresql@.service") + ".d/cairn-guard.conf";

  private PostgresqlGuard() {}

  /**
   * In the order of writing. Debian's instances start before postgresql.service, which has the
   * dependencies, and wait only for /var/lib/postgresql (postgresql-common, postgresql@.service).
   */
  static List<ManagedFile> files(NodeName node, Cluster cluster) {
    String order =
        services(node, cluster).stream()
            .filter(layer -> layer.unit().equals("postgresql.service"))
            .map(layer -> "[Unit]\nAfter=" + ServiceUnit.below(layer, cluster) + "\n")
            .collect(Collectors.joining());
    return List.of(
        SCRIPT,
        ManagedFile.whole(
            DROP_IN, order + "[Service]\nExecStartPre=/bin/sh " + SCRIPT.path() + " %I\n"));
  }

  static boolean isOn(NodeName node, Cluster cluster) {
    return !services(node, cluster).isEmpty();
  }

  static Optional<Step> install(NodeName node, NodeFacts facts, Cluster cluster) {
    if (!isOn(node, cluster) || files(node, cluster).stream().allMatch(file -> file.isIn(facts))) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("service", "postgresql-guard", node)
            .says(
                "Keep PostgreSQL from starting early, or with a cluster that another node has upgraded",
                "the unit of its instances lacks Cairn's current drop-in")
            .runs(files(node, cluster).stream().map(Command::put).toList())
            .runs(Command.exec("systemctl", "daemon-reload"))
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }

  static boolean guardsOmitted(NodeName node, Context context) {
    return OmittedLayers.on(node, context).units().stream()
        .anyMatch(unit -> unit.name().matches("postgresql(@.+)?\\.service"));
  }

  /** Nothing while another service needs the guard. A daemon-reload must follow. */
  static List<Command> removal(Service layer, NodeName node, Cluster cluster) {
    return services(node, cluster).equals(List.of(layer))
        ? List.of(Command.exec("rm", "--force", "--", DROP_IN, SCRIPT.path()))
        : List.of();
  }

  private static List<Service> services(NodeName node, Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUpOn(node)).stream()
        .filter(layer -> PostgresqlClusters.appliesTo(layer, cluster))
        .toList();
  }
}
