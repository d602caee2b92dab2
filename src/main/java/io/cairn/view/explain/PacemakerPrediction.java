package io.cairn.view.explain;

import io.cairn.diagnostic.Code;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Fencing;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;

/** The reasons why Pacemaker might not handle a failure. Each completes "because ...". */
record PacemakerPrediction(Baseline baseline, List<NodeName> members) {

  PacemakerPrediction {
    members = List.copyOf(members);
  }

  static PacemakerPrediction of(Baseline baseline) {
    Cluster cluster = baseline.cluster();
    return new PacemakerPrediction(
        baseline,
        cluster.layers().values().stream()
            .filter(
                layer ->
                    layer instanceof Drbd resource
                        && cluster.failover(resource) == Failover.AUTOMATIC)
            .flatMap(resource -> cluster.nodesOf(resource).stream())
            .distinct()
            .toList());
  }

  boolean isWitness(NodeName node) {
    return baseline.cluster().policy().witness().filter(node::equals).isPresent();
  }

  boolean votes(NodeName node) {
    return members.contains(node) || isWitness(node);
  }

  /** Two nodes without a witness have {@code two_node}: one keeps quorum (votequorum(5)). */
  boolean keepsQuorum(NodeName lost) {
    Optional<NodeName> witness = baseline.cluster().policy().witness();
    long votes = quorateWithout(lost);
    if (votes == 0 || (witness.isEmpty() && members.size() == 2)) {
      return votes > 0;
    }
    boolean witnessVotes =
        witness.filter(node -> !node.equals(lost) && baseline.answers(node)).isPresent()
            && baseline
                .findings(Code.HA_WITNESS_DISCONNECTED)
                .allMatch(finding -> finding.location().isOn(lost));
    return 2 * (votes + (witnessVotes ? 1 : 0)) > members.size() + (witness.isPresent() ? 1 : 0);
  }

  /**
   * Whether quorum would survive a further node's failure. With a witness there are three votes.
   */
  boolean hasSpareVote(NodeName lost) {
    return 2 * (quorateWithout(lost) - 1) > members.size();
  }

  private long quorateWithout(NodeName lost) {
    return members.stream().filter(node -> !node.equals(lost) && baseline.isQuorate(node)).count();
  }

  /** The reason why the other nodes cannot go on after a node has failed. */
  Optional<String> deadlock(Fault fault) {
    if (!keepsQuorum(fault.node())) {
      return Optional.of("the remaining nodes have no quorum");
    }
    Fencing fencing = baseline.cluster().node(fault.node()).fencing();
    boolean byWatchdog =
        fencing.watchdog() && baseline.findings(Code.HA_WATCHDOG_DISABLED).findAny().isEmpty();
    boolean byDevice =
        !fencing.devices().isEmpty()
            && !(fault instanceof Fault.Blackout)
            && baseline
                .findings(Code.HA_CANNOT_FENCE)
                .noneMatch(finding -> finding.location().isOn(fault.node()));
    return byWatchdog || byDevice
        ? Optional.empty()
        : Optional.of(fault.node() + " cannot be fenced");
  }

  /** The reason to doubt that a resource would start on that node. */
  Optional<String> doubt(Drbd resource, NodeName node) {
    return baseline.obstacles().stream()
        .flatMap(all -> all.automatic(resource, node))
        .map(finding -> "of %s (%s)".formatted(finding.code(), finding.title()))
        .findFirst()
        .or(
            () ->
                Optional.of("the nodes are not known to match the cluster file")
                    .filter(_ -> !baseline.isApplied()));
  }

  /** Whether the link may be the member's last one for Corosync; in a cloud, assumes one link. */
  boolean isolates(Fault.Link link) {
    Cluster cluster = baseline.cluster();
    List<IpAddress> addresses = cluster.node(link.node()).addresses();
    boolean hasOneLink =
        cluster.provider().isPresent() || baseline.findings(Code.HA_ONE_LINK).findAny().isPresent();
    boolean isOneDown = baseline.findings(Code.HA_LINK_DOWN).findAny().isPresent();
    return members.contains(link.node())
        && (addresses.stream().limit(hasOneLink ? 1 : 2).allMatch(link::carries)
            || (isOneDown && addresses.stream().anyMatch(link::carries)));
  }
}
