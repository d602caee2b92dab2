package io.cairn.engine.node;

import io.cairn.engine.fact.NodeFacts;
import io.cairn.engine.fact.Seen;
import io.cairn.engine.step.Command;
import io.cairn.engine.step.Guard;
import io.cairn.engine.step.ManagedFile;
import io.cairn.engine.step.NodeCondition;
import io.cairn.engine.step.PlanSymbol;
import io.cairn.engine.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.HostNames;
import io.cairn.graph.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.List;

/** The planner that makes every node's name resolve to a real address on every node. */
final class HostsPlanner {
  private HostsPlanner() {}

  static List<Step> plan(Cluster cluster, NodeName node, NodeFacts facts) {
    return switch (facts.file(NodeProbes.HOSTS)) {
      case Seen.Unknown<String> _ -> List.of();
      case Seen.Missing<String> _ -> plan(cluster, node, facts, "");
      case Seen.Present<String>(String text) -> plan(cluster, node, facts, text);
    };
  }

  private static List<Step> plan(Cluster cluster, NodeName node, NodeFacts facts, String text) {
    HostsFile existing = HostsFile.parse(text);
    ManagedFile block = HostsFile.block(cluster, node, existing);
    // if the cluster file has no address, only the loopback line resolves the name
    boolean loopback =
        existing.hasLoopback(node) && HostNames.address(cluster.node(node)).isPresent();
    if (block.isIn(facts) && !loopback) {
      return List.of();
    }
    Step.Builder step =
        Step.node("hosts", "write", node)
            .mark(text.contains("# BEGIN Cairn") ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .says("Add all nodes to /etc/hosts", why(node, loopback));
    if (loopback) {
      step.guard(Guard.unchanged(NodeProbes.HOSTS, text))
          .runs(Command.put(whole(existing, node, block)));
    } else {
      step.runs(Command.put(block));
    }
    return List.of(
        step.check(resolves(cluster, node))
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(NodeCondition.HOSTS.on(node))
            .build());
  }

  private static String why(NodeName node, boolean loopback) {
    return loopback
        ? node + " resolves to a loopback address: peers would be told to connect to themselves"
        : "its entries differ from the cluster file";
  }

  private static ManagedFile whole(HostsFile existing, NodeName node, ManagedFile block) {
    return new ManagedFile(
        NodeProbes.HOSTS,
        "0644",
        new ManagedFile.Content.Whole(existing.withoutLoopback(node, block)),
        List.of());
  }

  private static Guard resolves(Cluster cluster, NodeName self) {
    String wanted = HostNames.address(cluster.node(self)).map(IpAddress::shortText).orElse("");
    // ahostsv4 and not hosts: the latter prefers IPv6 lines, which other files may have
    String family = wanted.contains(":") ? "ahostsv6" : "ahostsv4";
    return wanted.isEmpty()
        ? Guard.that("the node resolves its own name", "getent hosts " + self)
        : Guard.that(
            self + " resolves to " + wanted,
            "seen=$(getent %s %s | head -n 1 | cut -d ' ' -f 1); [ \"$seen\" = '%s' ] || { echo \"it resolves to $seen\"; exit 1; }"
                .formatted(family, self, wanted));
  }
}
