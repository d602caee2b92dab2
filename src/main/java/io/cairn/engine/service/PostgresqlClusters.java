package io.cairn.engine.service;

import io.cairn.contract.Context;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the PostgreSQL clusters that the nodes of a service would start from the same file
 * system.
 */
record PostgresqlClusters(Service layer, Context context) {
  private static final Pattern UNIT = Pattern.compile("postgresql(@.+)?\\.service");
  private static final Pattern LINE = Pattern.compile("(?m)^postgresql (\\S+) (\\S*) (\\S+) (.*)$");

  /** Whether the service is Debian's PostgreSQL, with data that changes its node. */
  static boolean appliesTo(Service layer, Cluster cluster) {
    return UNIT.matcher(layer.unit()).matches() && ServiceUnit.hasMovingData(layer, cluster);
  }

  static String probe(Service layer, Cluster cluster) {
    return appliesTo(layer, cluster)
        ? Script.resource(PostgresqlClusters.class, "postgresql-clusters.sh").text() + "\n"
        : "";
  }

  /** The lines of the probe that {@link #isCompared} selects. */
  static String fingerprint(Service layer, Cluster cluster) {
    List<String> grep = new ArrayList<>(List.of("grep", "-F"));
    if (layer.unit().contains("@")) {
      grep.add(layer.unit().replaceFirst("@(.*)\\.service", " $1 "));
    } else {
      grep.addAll(List.of("-v", "-e", " manual ", "-e", " disabled "));
      for (String path : layer.nodeSpecific()) {
        grep.addAll(
            List.of("-e", path.replaceFirst("^/etc/postgresql/([^/]*)/", "postgresql $1-") + " "));
      }
    }
    return "{\n%s} | %s".formatted(probe(layer, cluster), Shell.join(grep));
  }

  /**
   * Only a node that serves clients is a reference: after a failed takeover, the active node is the
   * outdated one.
   */
  Optional<Finding> finding(NodeName node) {
    if (seen(node).filter(seen -> seen.missing().isEmpty()).isEmpty()) {
      return Optional.empty();
    }
    return context.activeOn(layer).stream()
        .filter(
            active ->
                seen(active)
                    .filter(each -> each.isUp() && each.ready().kind() == ReadyState.Kind.ANSWERS)
                    .isPresent())
        .filter(active -> !started(active).equals(started(node)))
        .findFirst()
        .map(
            active ->
                Finding.warning(Code.SERVICE_OTHER_DATABASE)
                    .at(Location.on(node, layer.name()))
                    .saw(
                        "%s would start %s, but %s starts %s"
                            .formatted(node, started(node), active, started(active)),
                        "the same clusters on all nodes")
                    .because(
                        "pg_upgradecluster changes only one node. The other node would serve the data from before the upgrade, or none.",
                        "Install the same PostgreSQL packages on both nodes, and copy /etc/postgresql from the node with the current cluster. Then, on the other node:\n  systemctl daemon-reload"));
  }

  private Optional<Reply> reply(NodeName node) {
    return context.facts(node).flatMap(facts -> facts.reply(ServiceProbes.service(layer)));
  }

  private Optional<ServiceFacts> seen(NodeName node) {
    return reply(node)
        .flatMap(_ -> context.facts(node))
        .map(facts -> ServiceFacts.of(layer, facts));
  }

  private String started(NodeName node) {
    String clusters =
        LINE.matcher(reply(node).orElseThrow().out())
            .results()
            .filter(line -> isCompared(line.group(1), line.group(2)))
            .map(
                line ->
                    "%s (%s, port %s, %s)"
                        .formatted(line.group(1), line.group(2), line.group(3), line.group(4)))
            .collect(Collectors.joining(" and "));
    return clusters.isEmpty() ? "no cluster" : clusters;
  }

  private boolean isCompared(String instance, String startMode) {
    if (layer.unit().contains("@")) {
      return layer.unit().endsWith("@" + instance + ".service");
    }
    return !Set.of("manual", "disabled").contains(startMode)
        && !layer.nodeSpecific().contains("/etc/postgresql/" + instance.replaceFirst("-", "/"));
  }
}
