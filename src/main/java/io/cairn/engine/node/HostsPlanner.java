package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.HostNames;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Node;
import java.util.List;
import java.util.Optional;

/** The planner that makes every node's name resolve to a real address on every node. */
final class HostsPlanner {
  private HostsPlanner() {}

  static List<Step> plan(Context context, NodeName node, NodeFacts facts) {
    return switch (facts.file(NodeProbes.HOSTS)) {
      case Seen.Unknown<String> _ -> List.of();
      case Seen.Missing<String> _ -> plan(context, node, facts, "");
      case Seen.Present<String>(String text) -> plan(context, node, facts, text);
    };
  }

  private static List<Step> plan(Context context, NodeName node, NodeFacts facts, String text) {
    Cluster cluster = context.cluster();
    UnmanagedNames unmanaged = UnmanagedNames.of(context);
    boolean isManaged = !unmanaged.contains(node);
    HostsFile existing = HostsFile.parse(text);
    ManagedFile block = HostsFile.block(cluster, node, existing, unmanaged);
    // if the cluster file has no address, only the loopback line resolves the name
    boolean loopback =
        isManaged
            && existing.hasLoopback(node)
            && HostNames.address(cluster.node(node)).isPresent();
    if (block.isIn(facts) && !loopback) {
      return List.of();
    }
    Optional<String> move = move(cluster.node(node), existing).filter(_ -> isManaged);
    Step.Builder step =
        Step.node("hosts", "write", node)
            .mark(HostsFile.hasBlock(text) ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .says("Add all nodes to /etc/hosts", move.orElseGet(() -> why(node, loopback)))
            .effect(move.isPresent() ? Effect.DISRUPTIVE : Effect.SAFE);
    if (loopback) {
      step.guard(Guard.unchanged(NodeProbes.HOSTS, text))
          .runs(Command.put(whole(existing, node, block)));
    } else {
      step.runs(Command.put(block));
    }
    step.check(isManaged ? resolves(cluster, node) : hasAlias(cluster.node(node)));
    return List.of(
        step.needs(NodeCondition.PACKAGES.on(node)).provides(NodeCondition.HOSTS.on(node)).build());
  }

  /** The consequence, if the node's name is new at its replication address. */
  private static Optional<String> move(Node node, HostsFile existing) {
    Optional<IpAddress> before =
        Optional.ofNullable(existing.managed().get(node.name().text())).flatMap(IpAddress::parse);
    return node.address()
        .filter(
            _ -> UnmanagedNames.hasOnlyReplicationAddress(node) && !before.equals(node.address()))
        .map(
            address ->
                "%s will resolve to %s for all programs, because its 'ssh' has no IP address"
                    .formatted(node.name(), address));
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

  private static Guard hasAlias(Node self) {
    String address = self.address().orElseThrow().shortText();
    return Guard.that(address + " has a name", "getent hosts " + address);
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
