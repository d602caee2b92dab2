package io.cairn.graph;

import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.LabHints;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.graph.node.Tunnel;
import io.cairn.graph.policy.Backup;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.policy.FailoverPolicy;
import io.cairn.graph.policy.Notify;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The declared graph: the resolved content of a cluster file.
 *
 * <p>Guarantee: every name resolves, and the layers have no cycle. The maps keep the order of the
 * file.
 */
public final class Cluster {
  private final ClusterName name;
  private final SequencedMap<NodeName, Node> nodes;
  private final SequencedMap<NetworkName, Network> networks;
  private final SequencedMap<LayerName, Layer> layers;
  private final Failover failover;
  private final FailoverPolicy policy;
  private final LabHints lab;
  private final Optional<Backup> backup;
  private final Optional<Firewall> firewall;
  private final Optional<Notify> notifications;
  private final Optional<Ups> ups;
  private final Optional<Provider> provider;
  private final boolean adopts;
  private final Optional<LayerName> protects;
  private final Stacking stacking;
  private final Map<LayerName, DrbdGroup> groups;
  private final Memoized derived = new Memoized();

  /**
   * Copies the maps, and refuses unresolved names; the parser reports those to the user earlier.
   */
  public Cluster(
      ClusterName name,
      SequencedMap<NodeName, Node> nodes,
      SequencedMap<NetworkName, Network> networks,
      SequencedMap<LayerName, Layer> layers,
      Failover failover,
      LabHints lab) {
    this(
        name,
        nodes,
        networks,
        layers,
        failover,
        FailoverPolicy.DEFAULT,
        lab,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.empty());
  }

  /** A cluster with backup, firewall, alert and provider settings. */
  public Cluster(
      ClusterName name,
      SequencedMap<NodeName, Node> nodes,
      SequencedMap<NetworkName, Network> networks,
      SequencedMap<LayerName, Layer> layers,
      Failover failover,
      FailoverPolicy policy,
      LabHints lab,
      Optional<Backup> backup,
      Optional<Firewall> firewall,
      Optional<Notify> notifications,
      Optional<Ups> ups,
      Optional<Provider> provider,
      boolean adopts,
      Optional<LayerName> protects) {
    this.name = name;
    this.nodes = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(nodes));
    this.networks = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(networks));
    this.layers = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(layers));
    this.failover = failover;
    this.policy = policy;
    this.lab = lab;
    this.backup = backup;
    this.firewall = firewall;
    this.notifications = notifications;
    this.ups = ups;
    this.provider = provider;
    this.adopts = adopts;
    this.protects = protects;
    for (Layer layer : layers.values()) {
      requireResolved(layer, layers, nodes);
    }
    this.stacking = Stacking.of(this.nodes, this.layers);
    this.groups = DrbdGroup.byMember(this.layers.values(), stacking);
  }

  /** A copy with each node transformed; the names must not change. */
  public Cluster withNodes(UnaryOperator<Node> change) {
    SequencedMap<NodeName, Node> changed = new LinkedHashMap<>();
    nodes.forEach((name, node) -> changed.put(name, change.apply(node)));
    return new Cluster(
        name,
        changed,
        networks,
        layers,
        failover,
        policy,
        lab,
        backup,
        firewall,
        notifications,
        ups,
        provider,
        adopts,
        protects);
  }

  /** A copy with other layers. */
  public Cluster withLayers(SequencedMap<LayerName, Layer> changed) {
    return new Cluster(
        name,
        nodes,
        networks,
        changed,
        failover,
        policy,
        lab,
        backup,
        firewall,
        notifications,
        ups,
        provider,
        adopts,
        protects);
  }

  /** A copy whose alerts say that they come from the lab, and whose UPS is simulated. */
  public Cluster inLab() {
    return new Cluster(
        name,
        nodes,
        networks,
        layers,
        failover,
        policy,
        lab,
        backup,
        firewall,
        notifications.map(Notify::inLab),
        ups.map(Ups::inLab),
        provider,
        adopts,
        protects);
  }

  /** Whether the file allows the hand-over of a cluster that Cairn did not build. */
  public boolean adopts() {
    return adopts;
  }

  /** The DRBD resource that takes over the file system on its source node. */
  public Optional<LayerName> protects() {
    return protects;
  }

  public ClusterName name() {
    return name;
  }

  public SequencedMap<NodeName, Node> nodes() {
    return nodes;
  }

  public SequencedMap<NetworkName, Network> networks() {
    return networks;
  }

  /** The WireGuard networks of that node. */
  public List<Network> tunnelsOn(NodeName node) {
    return networks.values().stream()
        .filter(network -> network.tunnel().isPresent() && network.isOn(node))
        .toList();
  }

  /** The node's ends of the tunnels that it shares with that peer. */
  public Stream<Tunnel.End> tunnelEnds(NodeName node, NodeName peer) {
    return tunnelsOn(peer).stream()
        .flatMap(network -> network.tunnel().flatMap(tunnel -> tunnel.end(node)).stream());
  }

  public SequencedMap<LayerName, Layer> layers() {
    return layers;
  }

  public Failover failover() {
    return failover;
  }

  /** The failover mode of that resource. Between a pair and its third node it is always manual. */
  public Failover failover(Drbd resource) {
    return resource.pair().isPresent() ? Failover.MANUAL : failover;
  }

  /** Whether the resource has only one replica so far: {@code peer: later}. */
  public boolean isSingle(Drbd resource) {
    return nodesOf(resource).size() == 1;
  }

  /** The settings of failover. */
  public FailoverPolicy policy() {
    return policy;
  }

  /** The stacked resource that gives that resource a third replica. */
  public Optional<Drbd> thirdCopyOf(Drbd lower) {
    return above(lower).stream()
        .flatMap(layer -> layer instanceof Drbd upper ? Stream.of(upper) : Stream.empty())
        .findFirst();
  }

  /** The settings of the lab VMs. */
  public LabHints lab() {
    return lab;
  }

  /** The backup settings; empty if the file has none. */
  public Optional<Backup> backup() {
    return backup;
  }

  /** The firewall settings; empty if Cairn does not manage the firewall. */
  public Optional<Firewall> firewall() {
    return firewall;
  }

  /** The file's {@code notify} section; empty if the nodes report no events. */
  public Optional<Notify> notifications() {
    return notifications;
  }

  /** The UPS; empty if Cairn manages none. */
  public Optional<Ups> ups() {
    return ups;
  }

  /** The provider that creates the nodes; empty if they all exist already. */
  public Optional<Provider> provider() {
    return provider;
  }

  public Layer layer(LayerName layer) {
    return Optional.ofNullable(layers.get(layer))
        .orElseThrow(() -> new NoSuchElementException("no layer " + layer));
  }

  public Node node(NodeName node) {
    return Optional.ofNullable(nodes.get(node))
        .orElseThrow(() -> new NoSuchElementException("no node " + node));
  }

  public Network network(NetworkName network) {
    return Optional.ofNullable(networks.get(network))
        .orElseThrow(() -> new NoSuchElementException("no network " + network));
  }

  /** All layers in dependency order; ties keep the order of the file. */
  public List<Layer> bottomUp() {
    return stacking.bottomUp();
  }

  /** The layers on that node in dependency order; ties keep the order of the file. */
  public List<Layer> bottomUpOn(NodeName node) {
    return stacking.on(node);
  }

  /** The cache of values derived from the whole cluster, shared by all engines. */
  public Memoized derived() {
    return derived;
  }

  /** All layers in reverse dependency order. */
  public List<Layer> topDown() {
    return bottomUp().reversed();
  }

  /** The single layer or disk below the layer on that node, for a type that takes only one. */
  public Below.Backing below(Layer layer, NodeName node) {
    List<Below.Backing> backings = allBelow(layer, node);
    if (backings.size() != 1) {
      throw new IllegalArgumentException(
          "This is a bug in Cairn: " + layer.name() + " is over several devices on " + node);
    }
    return backings.getFirst();
  }

  /** The layers and disks directly below the layer on that node, in file order. */
  public List<Below.Backing> allBelow(Layer layer, NodeName node) {
    List<Below.Backing> backings = layer.over().on(node);
    if (backings.isEmpty() && !(layer.over() instanceof Below.Undeclared)) {
      throw new NoSuchElementException(layer.name() + " is over nothing on " + node);
    }
    return backings;
  }

  /** The layers directly over this one, in file order. Rules ask {@link Neighbors}. */
  public List<Layer> above(Layer layer) {
    return stacking.above(layer.name()).stream().map(this::layer).toList();
  }

  /** The layers directly over this one on that node, in file order. */
  public List<Layer> above(Layer layer, NodeName node) {
    return above(layer).stream()
        .filter(upper -> nodesOf(upper).contains(node))
        .filter(upper -> occupied(upper, node).contains(new Below.OnLayer(layer.name())))
        .toList();
  }

  /** This layer and everything over it, bottom up. */
  public List<Layer> upFrom(Layer layer) {
    Set<LayerName> found = new LinkedHashSet<>();
    Deque<LayerName> open = new ArrayDeque<>(List.of(layer.name()));
    while (!open.isEmpty()) {
      LayerName next = open.pop();
      if (found.add(next)) {
        open.addAll(stacking.above(next));
      }
    }
    return found.stream().sorted(stacking.order()).map(this::layer).toList();
  }

  /** This layer and all layers below it, bottom up. */
  public List<Layer> downFrom(Layer layer) {
    SequencedSet<Layer> found = new LinkedHashSet<>();
    lowerLayers(layer).forEach(lower -> found.addAll(downFrom(lower)));
    found.add(layer);
    return List.copyOf(found);
  }

  /** The floating IP by which clients reach the service at its first site. */
  public Optional<IpAddress> floatingIp(TopLayer service) {
    return addressBelow(service).map(ip -> ip.address().address());
  }

  /** The floating IP by which clients reach the service while it runs on that node. */
  public Optional<IpAddress> floatingIp(TopLayer service, NodeName node) {
    return addressBelow(service).map(ip -> ip.sites().addressOn(node).address());
  }

  private Optional<Vip> addressBelow(TopLayer service) {
    List<Layer> below = downFrom(service);
    // a Compose application answers on one address only, so each layer's own comes first
    List<Layer> own =
        below.stream().anyMatch(ComposeApp.class::isInstance) ? lowerLayers(service) : List.of();
    return Stream.concat(own.stream(), below.stream())
        .flatMap(layer -> layer instanceof Vip ip ? Stream.of(ip) : Stream.empty())
        .findFirst();
  }

  /** The floating IP that the export is declared over. */
  public Vip addressOf(Export export) {
    return lowerLayers(export).stream()
        .filter(Vip.class::isInstance)
        .map(Vip.class::cast)
        .findFirst()
        .orElseThrow();
  }

  /** The layers directly below this one. */
  public List<Layer> lowerLayers(Layer layer) {
    return Stacking.lower(layer).stream().map(this::layer).toList();
  }

  /** The layers directly below this one, and those {@link Layer#beside} it. */
  public List<Layer> neededLayers(Layer layer) {
    return Stacking.needed(layer).stream().map(this::layer).toList();
  }

  /** The layers and disks directly below the layer on that node, and those beside it. */
  public List<Below.Backing> occupied(Layer layer, NodeName node) {
    return Stacking.occupied(layer, node);
  }

  /** The nodes that the layer is built on, in file order. */
  public List<NodeName> nodesOf(Layer layer) {
    return stacking.nodesOf(layer.name());
  }

  /** The number of nodes on which the layer is active at one time. */
  public Mobility mobility(Layer layer) {
    return stacking.mobility(layer.name());
  }

  /** Whether the layer is active on several nodes at once, with the same data. */
  public boolean isShared(Layer layer) {
    return mobility(layer) instanceof Mobility.Shared;
  }

  /** Whether the layer depends only on services, which then run on all their nodes. */
  public boolean isWithoutStorage(Layer layer) {
    return downFrom(layer).stream()
        .allMatch(each -> each instanceof Service || each instanceof Vip);
  }

  /** The resource that has priority: the layer is stopped where that resource is active. */
  public Optional<Drbd> yieldsTo(Layer layer) {
    return layer instanceof TopLayer top
        ? top.yields().flatMap(first -> mobility(layer(first)).resource())
        : Optional.empty();
  }

  /** The layers that are stopped on that node while the resource is active there, top down. */
  public List<Layer> yieldingTo(Drbd resource, NodeName node) {
    return bottomUpOn(node).reversed().stream()
        .filter(layer -> yieldsTo(layer).filter(resource::equals).isPresent())
        .toList();
  }

  /** The resources that move together with that one, itself included. */
  public DrbdGroup groupOf(Drbd resource) {
    return groups.getOrDefault(resource.name(), new DrbdGroup(List.of(resource)));
  }

  /** The services that depend on more than one resource of a group. */
  public List<Layer> servicesOverSeveralResources() {
    return bottomUp().stream()
        .filter(layer -> layer instanceof Service && !groups.isEmpty())
        .filter(
            service ->
                downFrom(service).stream().filter(each -> groups.containsKey(each.name())).count()
                    > 1)
        .toList();
  }

  /** The services over that layer that have further data on another DRBD resource. */
  public List<Layer> servicesPartlyOver(Layer layer) {
    return servicesOverSeveralResources().stream().filter(upFrom(layer)::contains).toList();
  }

  /** The resources of that resource's group, and all layers that fail over with them, bottom up. */
  public List<Layer> movingWith(Drbd resource) {
    List<Drbd> members = groupOf(resource).members();
    return members.stream()
        .flatMap(member -> upFrom(member).stream())
        .filter(layer -> mobility(layer).resource().filter(members::contains).isPresent())
        .distinct()
        .sorted(Comparator.comparing(Layer::name, stacking.order()))
        .toList();
  }

  /**
   * The lowest layer that the declared layer expands to. A three-node resource has an implicit
   * lower resource, and a GlusterFS mount an implicit volume.
   */
  public Layer lowestOf(Layer layer) {
    return switch (layer) {
      case Drbd resource -> resource.pair().map(near -> layer(near.lower())).orElse(layer);
      case GlusterMount _ -> lowerLayers(layer).getFirst();
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          layer;
    };
  }

  /** Whether these two nodes are different ends of the resource. */
  public boolean replicates(Drbd resource, NodeName one, NodeName other) {
    List<NodeName> nodes = nodesOf(resource);
    List<NodeName> pair =
        resource.pair().map(near -> nodesOf(layer(near.lower()))).orElse(List.of(one));
    return nodes.contains(one)
        && nodes.contains(other)
        && pair.contains(one) != pair.contains(other);
  }

  /** The declared disks of that node, each with the layers over it. */
  public SequencedMap<DevicePath, List<Layer>> disksOf(NodeName node) {
    SequencedMap<DevicePath, List<Layer>> disks = new LinkedHashMap<>();
    stacking
        .disksOf(node)
        .forEach((path, over) -> disks.put(path, over.stream().map(this::layer).toList()));
    return disks;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Cluster cluster
        && name.equals(cluster.name)
        && nodes.equals(cluster.nodes)
        && networks.equals(cluster.networks)
        && layers.equals(cluster.layers)
        && failover == cluster.failover
        && policy.equals(cluster.policy)
        && lab.equals(cluster.lab);
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, nodes, networks, layers, failover, policy, lab);
  }

  @Override
  public String toString() {
    return "Cluster[name=%s, nodes=%s, networks=%s, layers=%s, failover=%s, lab=%s]"
        .formatted(name, nodes, networks, layers, failover, lab);
  }

  private static void requireResolved(
      Layer layer, Map<LayerName, Layer> layers, Map<NodeName, Node> nodes) {
    for (Below named : named(layer)) {
      for (Below.Backing part : named.parts()) {
        if (part instanceof Below.OnLayer(var lower) && !layers.containsKey(lower)) {
          throw new IllegalArgumentException(layer.name() + " is over unknown " + lower);
        }
      }
    }
    if (!nodes.keySet().containsAll(layer.declaredNodes())) {
      throw new IllegalArgumentException(layer.name() + " names an unknown node");
    }
  }

  /** All of the layer's references to other layers. */
  private static List<Below> named(Layer layer) {
    List<Below> named = new ArrayList<>(List.of(layer.over(), layer.beside()));
    if (layer instanceof LogicalVolume volume) {
      volume.on().ifPresent(named::add);
      volume.cache().map(Cache::on).ifPresent(named::add);
    } else if (layer instanceof ThinPool pool) {
      pool.on().ifPresent(named::add);
    }
    return named;
  }
}
