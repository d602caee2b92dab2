package io.cairn.cluster.grammar;

import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.NearPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The expansion of a three-node resource into the two stacked resources that DRBD 8.4 needs: a
 * lower one between the first two nodes, and an upper one that replicates to the third (decision
 * 0013). The file may also declare the lower one itself: see {@link StackedResourceSyntax}.
 */
public final class StackedResourceExpansion {
  /** The suffix of the lower resource's name. */
  static final String LOWER = "-lower";

  /** The number of nodes of a stacked resource. */
  public static final int NODES = 3;

  private StackedResourceExpansion() {}

  public static LayerName lower(LayerName resource) {
    return new LayerName(resource + LOWER);
  }

  /**
   * The cluster with each three-node layer expanded into two resources, the lower one first.
   *
   * @param addresses the floating IP of each layer that has one
   */
  static Cluster expanded(
      Cluster plain,
      Map<LayerName, IpAddress> addresses,
      Function<LayerName, Optional<Duration>> maxLag) {
    SequencedMap<LayerName, Layer> layers = new LinkedHashMap<>();
    for (Layer layer : plain.layers().values()) {
      Optional<IpAddress> address = Optional.ofNullable(addresses.get(layer.name()));
      List<NodeName> nodes = plain.nodesOf(layer);
      if (layer instanceof Drbd drbd && address.isPresent() && nodes.size() == NODES) {
        Optional<Drbd> named = named(drbd, plain);
        if (named.isPresent()) {
          layers.put(
              layer.name(),
              over(named.get(), drbd, plain, address.get(), maxLag.apply(layer.name())));
        } else {
          Drbd lower = lower(drbd, nodes.subList(0, 2));
          layers.put(lower.name(), lower);
          layers.put(
              layer.name(),
              upper(drbd, plain, lower.name(), address.get(), maxLag.apply(layer.name())));
        }
      } else {
        layers.put(layer.name(), layer);
      }
    }
    return plain.withLayers(layers);
  }

  /** The lower resource, if the file declares it as a layer. */
  private static Optional<Drbd> named(Drbd declared, Cluster plain) {
    return plain.lowerLayers(declared).stream()
        .flatMap(below -> below instanceof Drbd drbd ? Stream.of(drbd) : Stream.empty())
        .findFirst();
  }

  /** Lists the pair first, as for an implicit lower resource. */
  private static Drbd over(
      Drbd lower, Drbd declared, Cluster plain, IpAddress address, Optional<Duration> maxLag) {
    List<NodeName> nodes = new ArrayList<>(plain.nodesOf(lower));
    plain.nodesOf(declared).stream().filter(node -> !nodes.contains(node)).forEach(nodes::add);
    return new Drbd(
        declared.name(),
        declared.over(),
        nodes,
        declared.prefer().or(lower::prefer).or(() -> Optional.of(nodes.getFirst())),
        declared.source(),
        siteLink(plain, nodes.getLast(), address).or(declared::network),
        declared.options(),
        Optional.of(new NearPair(lower.name(), address, maxLag)));
  }

  private static Drbd lower(Drbd declared, List<NodeName> pair) {
    return new Drbd(
        lower(declared.name()),
        declared.over(),
        pair,
        declared.prefer().filter(pair::contains).or(() -> Optional.of(pair.getFirst())),
        declared.source().filter(pair::contains),
        declared.network(),
        new DrbdOptions(
            declared.options().protocol().among(pair),
            declared.options().link().among(pair),
            declared.options().congestion().among(pair),
            declared.options().resyncRate().among(pair),
            declared.options().resyncSnapshot(),
            declared.options().use(),
            declared.options().settings()),
        Optional.empty());
  }

  private static Drbd upper(
      Drbd declared, Cluster plain, LayerName lower, IpAddress address, Optional<Duration> maxLag) {
    List<NodeName> nodes = plain.nodesOf(declared);
    NodeName far = nodes.getLast();
    Map<NodeName, Below.Local> over = new LinkedHashMap<>();
    nodes.subList(0, 2).forEach(node -> over.put(node, new Below.OnLayer(lower)));
    over.put(far, declared.over().on(far).getFirst());
    return new Drbd(
        declared.name(),
        new Below.PerNode(over),
        nodes,
        declared.prefer().or(() -> Optional.of(nodes.getFirst())),
        declared.source(),
        siteLink(plain, nodes.getLast(), address).or(declared::network),
        declared.options(),
        Optional.of(new NearPair(lower, address, maxLag)));
  }

  /** The floating IP's network, if it is a tunnel, or if the third node is routed to it. */
  private static Optional<NetworkName> siteLink(Cluster plain, NodeName far, IpAddress address) {
    return plain.networks().values().stream()
        .filter(network -> network.subnet().contains(address))
        .filter(network -> network.tunnel().isPresent() || !network.isOn(far))
        .map(Network::name)
        .findFirst();
  }
}
