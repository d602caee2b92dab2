package io.cairn.engine.drbd.check;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResyncRate;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.DrbdOptions.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of the resources in a cluster file that need no survey. */
public final class DeclaredResourceRules {
  private DeclaredResourceRules() {}

  public static List<Finding> of(Cluster cluster) {
    List<Finding> findings = new ArrayList<>();
    for (Drbd resource : DeclaredResources.all(cluster)) {
      nodes(resource, cluster).ifPresent(findings::add);
      findings.addAll(placement(resource, cluster));
      if (!cluster.isSingle(resource)) {
        findings.addAll(addresses(resource, cluster));
      }
      rate(resource, cluster).ifPresent(findings::add);
      name(resource).ifPresent(findings::add);
      new WanRules(new ReplicationLink(cluster, resource)).exposed().ifPresent(findings::add);
    }
    findings.addAll(GroupRules.schedules(cluster));
    return List.copyOf(findings);
  }

  private static Optional<Finding> nodes(Drbd resource, Cluster cluster) {
    List<NodeName> nodes = cluster.nodesOf(resource);
    return nodes.size() <= 2 || resource.pair().isPresent()
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_NO_STACKED_ADDRESS)
                .at(Location.of(resource.name()))
                .saw(nodes.size() + " nodes: " + nodes, "a floating IP on the first two nodes")
                .because(
                    "DRBD 8.4 replicates between two endpoints. With a third node, one endpoint is the pair: the third node"
                        + " connects to a floating IP on the pair's primary.",
                    "Give the resource a free address in the replication network, as in\n  address: 10.0.254.9"));
  }

  private static List<Finding> placement(Drbd resource, Cluster cluster) {
    List<NodeName> nodes = cluster.nodesOf(resource);
    return Stream.concat(resource.prefer().stream(), resource.source().stream())
        .filter(node -> !nodes.contains(node))
        .map(
            node ->
                Finding.error(Code.DRBD_NODE_WITHOUT_REPLICA)
                    .at(Location.of(resource.name()))
                    .saw(node + " is not one of " + nodes, "one of its nodes")
                    .because(
                        "Only a node with a replica can be primary, or the source of a resync.",
                        "Name one of " + nodes))
        .toList();
  }

  private static List<Finding> addresses(Drbd resource, Cluster cluster) {
    ReplicationLink link = new ReplicationLink(cluster, resource);
    List<Finding> findings = new ArrayList<>();
    List<IpAddress> seen = new ArrayList<>();
    for (NodeName node : cluster.nodesOf(resource)) {
      Optional<IpAddress> address = link.address(node);
      if (address.isEmpty()) {
        findings.add(
            address(resource, node + " has no replication address", "an address for each node"));
      } else if (address.get().value().isLoopbackAddress() || seen.contains(address.get())) {
        findings.add(
            address(
                resource,
                node + " has " + address.get(),
                "a distinct address that the peer can reach"));
      }
      address.ifPresent(seen::add);
    }
    return findings;
  }

  private static Finding address(Drbd resource, String seen, String wanted) {
    return Finding.error(Code.DRBD_NO_PEER_ADDRESS)
        .at(Location.of(resource.name()))
        .saw(seen, wanted)
        .because(
            "The nodes replicate over these addresses.",
            "Give each node an address, as in node1: { ssh: ..., address: 10.0.254.1 }");
  }

  /** The warning for a protocol that can lose the last writes; empty for protocol C. */
  static Optional<Finding> protocol(Drbd resource) {
    Protocol protocol = resource.options().protocol().weakest();
    return protocol == Protocol.C
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.DRBD_ASYNCHRONOUS)
                .at(Location.of(resource.name()))
                .saw("protocol " + resource.options().protocol(), "protocol C")
                .because(
                    protocol == Protocol.A
                        ? "A write completes before it has left the node. Writes in the send buffer are lost if the primary fails."
                        : "A write completes when it is in the peer's memory. It is lost if both nodes lose power.",
                    "On a fast link, leave 'protocol' out: the default is C."));
  }

  /** Only the cluster file can state the speed of a WAN link. */
  private static Optional<Finding> rate(Drbd resource, Cluster cluster) {
    ReplicationLink link = new ReplicationLink(cluster, resource);
    if (link.kind() == DrbdOptions.Link.LAN || link.rate().isPresent()) {
      return Optional.empty();
    }
    String one = "4M";
    String rate =
        resource.options().link().toward().isEmpty()
            ? one
            : "{ " + cluster.nodesOf(resource).getLast() + ": " + one + " }";
    return Optional.of(
        Finding.warning(Code.DRBD_UNKNOWN_BANDWIDTH)
            .at(Location.of(resource.name()))
            .saw("link: wan without a rate", "the bandwidth that a resync may use, per second")
            .because(
                "The nodes only know the speed of their NICs. A resync that saturates the link delays every write, so a new resource gets "
                    + ResyncRate.ASSUMED_OVER_WAN
                    + "/s. That is too little for a fast link, and the initial sync takes long.",
                "Give the resync a third of the link's bandwidth. For 100 Mbit/s (12 MB/s):\n  rate: "
                    + rate));
  }

  private static Optional<Finding> name(Drbd resource) {
    return resource.name().text().equals("all")
        ? Optional.of(
            Finding.error(Code.DRBD_RESERVED_NAME)
                .at(Location.of("all"))
                .saw("a resource named all", "another name")
                .because(
                    "To drbdadm, 'all' means every resource of the node.",
                    "Choose another name, such as r0"))
        : Optional.empty();
  }
}
