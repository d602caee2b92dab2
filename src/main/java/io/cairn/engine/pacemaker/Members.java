package io.cairn.engine.pacemaker;

import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.policy.Failover;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** The members of the Pacemaker cluster, and the DRBD resources that it manages. */
record Members(Cluster cluster) {
  /** The members, if the cluster has DRBD resources with automatic failover. */
  static Optional<Members> of(Cluster cluster) {
    return cluster.failover() == Failover.AUTOMATIC
        ? Optional.of(new Members(cluster)).filter(members -> !members.resources().isEmpty())
        : Optional.empty();
  }

  /**
   * In the order of the file. A stacked resource with a third replica follows its lower resource.
   */
  List<Drbd> resources() {
    return cluster.layers().values().stream()
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .filter(resource -> cluster.failover(resource) == Failover.AUTOMATIC)
        .toList();
  }

  /** The resources that are stacked on the managed ones. */
  List<Drbd> stackedResources() {
    return resources().stream().flatMap(lower -> cluster.thirdCopyOf(lower).stream()).toList();
  }

  /** The members in the order of the file; the first has node ID 1. */
  List<NodeName> nodes() {
    SequencedSet<NodeName> having = new LinkedHashSet<>();
    resources().forEach(resource -> having.addAll(cluster.nodesOf(resource)));
    return cluster.nodes().keySet().stream().filter(having::contains).toList();
  }

  /**
   * The node's address on each Corosync link: the replication address, and its management address
   * if that is in another declared network.
   */
  List<IpAddress> addresses(NodeName name) {
    Node node = cluster.node(name);
    List<IpAddress> addresses = new ArrayList<>();
    node.address().ifPresent(addresses::add);
    node.ssh()
        .address()
        .filter(address -> !addresses.contains(address))
        .filter(address -> addresses.isEmpty() || isElsewhere(address, addresses.getFirst()))
        .ifPresent(addresses::add);
    return List.copyOf(addresses);
  }

  private boolean isElsewhere(IpAddress address, IpAddress first) {
    return cluster.networks().values().stream()
        .map(Network::subnet)
        .anyMatch(subnet -> subnet.contains(address) && !subnet.contains(first));
  }

  NodeName preferred(Drbd resource) {
    return resource.prefer().orElse(cluster.nodesOf(resource).getFirst());
  }

  Optional<NodeName> witness() {
    return cluster.policy().witness();
  }

  /** Whether the nodes run SBD: all of them do, or none. */
  boolean haveWatchdogs() {
    return nodes().stream().anyMatch(node -> cluster.node(node).fencing().watchdog());
  }

  /** Whether a node that the witness refuses its vote is certain to be reset. */
  boolean haveFinalVote() {
    return haveWatchdogs() && witness().isPresent();
  }

  /** The fence devices of all nodes. */
  List<FenceDevice> fenceDevices() {
    return nodes().stream().flatMap(node -> FenceDevice.of(node, cluster).stream()).toList();
  }

  /** The number of links that all nodes have. */
  int links() {
    return nodes().stream().mapToInt(node -> addresses(node).size()).min().orElse(0);
  }
}
