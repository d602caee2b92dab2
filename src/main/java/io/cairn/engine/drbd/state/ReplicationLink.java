package io.cairn.engine.drbd.state;

import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/** The replication link of a resource: its declared network, or that of the node addresses. */
public record ReplicationLink(Cluster cluster, Drbd resource) {

  /** The kind of link between the endpoints; of three nodes the last is the DR node. */
  public DrbdOptions.Link kind() {
    List<NodeName> nodes = cluster.nodesOf(resource);
    return resource.options().link().between(nodes.getFirst(), nodes.getLast());
  }

  /** The declared resync rate, per second. */
  public Optional<Size> rate() {
    List<NodeName> nodes = cluster.nodesOf(resource);
    return resource.options().resyncRate().between(nodes.getFirst(), nodes.getLast()).perSecond();
  }

  /** The node's replication address; empty if the cluster file declares none. */
  public Optional<IpAddress> address(NodeName node) {
    Node declared = cluster.node(node);
    return resource
        .network()
        .map(cluster::network)
        .filter(network -> network.isOn(node))
        .map(network -> network.addressOf(declared))
        .orElseGet(declared::address);
  }

  /** The network of those addresses; empty if it is not declared. */
  public Optional<Network> network() {
    return resource
        .network()
        .map(cluster::network)
        .or(
            () ->
                cluster.networks().values().stream()
                    .filter(
                        network ->
                            cluster.nodesOf(resource).stream()
                                .allMatch(
                                    node ->
                                        address(node)
                                            .filter(network.subnet()::contains)
                                            .isPresent()))
                    .findFirst());
  }

  /** Whether the third node is outside the floating IP's network. */
  public boolean isRouted() {
    return resource.pair().isPresent()
        && network().filter(network -> !network.isOnAll(cluster.nodesOf(resource))).isPresent();
  }

  /** Whether only routers connect those two nodes. */
  public boolean isRoutedBetween(NodeName one, NodeName other) {
    return (isRouted() || isEncrypted())
        && cluster.networks().values().stream()
            .noneMatch(
                network -> network.tunnel().isEmpty() && network.isOn(one) && network.isOn(other));
  }

  /** Whether the link is a WireGuard network. */
  public boolean isEncrypted() {
    return network().flatMap(Network::tunnel).isPresent();
  }

  /** The floating IP as arguments for ip-address(8): {@code 10.1.1.30/24 dev eth1}. */
  public static String stackedAddress(Drbd resource, NodeName node, Cluster cluster) {
    Network network = new ReplicationLink(cluster, resource).network().orElseThrow();
    return resource.pair().orElseThrow().address()
        + "/"
        + network.subnet().prefix()
        + " dev "
        + network.carrierOn(node);
  }
}
