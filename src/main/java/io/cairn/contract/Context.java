package io.cairn.contract;

import io.cairn.contract.fact.AdminState;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Memoized;
import io.cairn.graph.Neighbors;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The input of planning: the declared graph, one survey, and access to the other engines through
 * their interfaces.
 */
public final class Context {
  private final Cluster cluster;
  private final Observed observed;
  private final Engines engines;
  private final Set<LayerName> allowedDestruction;
  private final Set<LayerName> acceptedLoss;
  private final Purpose purpose;
  private final Memoized derived = new Memoized();

  private enum Purpose {
    ORDINARY,
    ADOPTING,
    RESTORING,
    SPARING
  }

  public Context(
      Cluster cluster, Observed observed, Engines engines, Set<LayerName> allowedDestruction) {
    this(cluster, observed, engines, allowedDestruction, Set.of(), Purpose.ORDINARY);
  }

  private Context(
      Cluster cluster,
      Observed observed,
      Engines engines,
      Set<LayerName> allowedDestruction,
      Set<LayerName> acceptedLoss,
      Purpose purpose) {
    this.acceptedLoss = Set.copyOf(acceptedLoss);
    this.purpose = purpose;
    this.cluster = cluster;
    this.observed = observed;
    this.engines = engines;
    this.allowedDestruction =
        allowedDestruction.stream()
            .map(name -> cluster.lowestOf(cluster.layer(name)).name())
            .collect(Collectors.toUnmodifiableSet());
  }

  /** The context for planning a {@link HandOver}. */
  public Context adopting() {
    return new Context(cluster, observed, engines, Set.of(), acceptedLoss, Purpose.ADOPTING);
  }

  /**
   * Whether existing objects that match their layers are accepted, though they lack Cairn's marks.
   */
  public boolean isAdopting() {
    return purpose == Purpose.ADOPTING;
  }

  /** The context for starting layers after a restore. */
  public Context restoring() {
    return new Context(cluster, observed, engines, Set.of(), acceptedLoss, Purpose.RESTORING);
  }

  /**
   * Whether applications keep their restored version: the declared one may have done the damage.
   */
  public boolean isRestoring() {
    return purpose == Purpose.RESTORING;
  }

  /** The context in which a stop fails rather than kill a workload. */
  public Context sparing() {
    return new Context(cluster, observed, engines, Set.of(), acceptedLoss, Purpose.SPARING);
  }

  public boolean isSparing() {
    return purpose == Purpose.SPARING;
  }

  /** The hand-over of a hand-built cluster, if one has yet to be finished. */
  public Optional<HandOver> pendingHandOver() {
    return engines.implementing(HandOver.class).filter(it -> it.isPending(this)).findFirst();
  }

  /** Whether a pending hand-over answers for the foreign data in that layer on that node. */
  public boolean isConverted(Layer layer, NodeName node) {
    return pendingHandOver().filter(it -> it.converts(layer, node, this)).isPresent();
  }

  /** The reason why these steps may not run: a pending hand-over, or a stopped or paused layer. */
  public Optional<Finding> obstacle(List<Step> steps) {
    return pendingHandOver()
        .flatMap(it -> it.obstacle(steps, this))
        .or(() -> new AdminStates(this).obstacle(steps));
  }

  /** The declared cluster. */
  public Cluster cluster() {
    return cluster;
  }

  /** The survey of the nodes. */
  public Observed observed() {
    return observed;
  }

  /** All engines. */
  public Engines engines() {
    return engines;
  }

  /** Whether the layer's data may be destroyed: the user named it, or a layer below it. */
  public boolean mayDestroy(Layer layer) {
    return allowedDestruction.contains(layer.name())
        || cluster.neededLayers(layer).stream().anyMatch(this::mayDestroy);
  }

  /** The context in which these layers may be rebuilt from a copy that lacks writes. */
  public Context acceptingLoss(Set<LayerName> layers) {
    return new Context(cluster, observed, engines, allowedDestruction, layers, purpose);
  }

  /**
   * A later survey of the same command, with its purpose and the loss that the user has accepted.
   */
  public Context continuedBy(Context later) {
    return (isRestoring() ? later.restoring() : later).acceptingLoss(acceptedLoss);
  }

  /** Whether the user has given up the writes that only a lost copy of the layer has. */
  public boolean acceptsLoss(Layer layer) {
    return acceptedLoss.contains(layer.name()) || mayDestroy(layer);
  }

  /** A value derived from this context, the same on every call; each engine uses its own types. */
  public Memoized derived() {
    return derived;
  }

  /** A context in which nothing may be destroyed. */
  public static Context of(Cluster cluster, Observed observed, Engines engines) {
    return new Context(cluster, observed, engines, Set.of());
  }

  /** The node's facts, where it answered. */
  public Optional<NodeFacts> facts(NodeName node) {
    return observed.facts(node);
  }

  /** The layer's backing device on that node. */
  public DevicePath deviceBelow(Layer layer, NodeName node) {
    return device(cluster.below(layer, node), node);
  }

  /** All backing devices of the layer on that node, in the order of the file. */
  public List<DevicePath> devicesBelow(Layer layer, NodeName node) {
    return cluster.allBelow(layer, node).stream().map(backing -> device(backing, node)).toList();
  }

  /** The block device of that backing on that node. */
  public DevicePath device(Below.Backing backing, NodeName node) {
    return switch (backing) {
      case Below.OnDisk(var path) -> path;
      case Below.OnLayer(var name) -> device(cluster.layer(name), node);
    };
  }

  /** The block device that the layer offers on that node. */
  public DevicePath device(Layer layer, NodeName node) {
    return derived.of(
        DevicePath.class,
        new Place(layer.name(), node),
        () ->
            engines
                .of(layer, BlockProvider.class)
                .flatMap(engine -> engine.device(layer, node, this))
                .orElseThrow(
                    () ->
                        new IllegalStateException(
                            "This is a bug in Cairn: no device of " + layer)));
  }

  private record Place(LayerName layer, NodeName node) {}

  /** The results for each node, in the order of the file. Nodes are processed in parallel. */
  public <T> List<T> onEachNode(Function<NodeName, List<T>> look) {
    return List.copyOf(cluster.nodes().keySet()).parallelStream()
        .flatMap(node -> look.apply(node).stream())
        .toList();
  }

  /** The current or planned size of the backing on that node; empty if not known yet. */
  public Optional<Size> size(Below.Backing backing, NodeName node) {
    return switch (backing) {
      case Below.OnDisk(var path) ->
          facts(node).flatMap(facts -> facts.blocks().at(path)).map(BlockDevices.Device::size);
      case Below.OnLayer(var name) ->
          engines
              .of(cluster.layer(name), BlockProvider.class)
              .flatMap(engine -> engine.size(cluster.layer(name), node, this));
    };
  }

  /** The size of the backing on that node once all declared sizes are applied. */
  public Optional<Size> sizeGrown(Below.Backing backing, NodeName node) {
    return switch (backing) {
      case Below.OnDisk _ -> size(backing, node);
      case Below.OnLayer(var name) ->
          derived
              .of(SizeGrown.class, new Place(name, node), () -> new SizeGrown(grown(name, node)))
              .size();
    };
  }

  private record SizeGrown(Optional<Size> size) {}

  private Optional<Size> grown(LayerName name, NodeName node) {
    return engines
        .of(cluster.layer(name), BlockProvider.class)
        .flatMap(engine -> engine.sizeGrown(cluster.layer(name), node, this));
  }

  /** The planned size of the backing on that node, if that is less than its current size. */
  public Optional<Size> sizeShrunk(Below.Backing backing, NodeName node) {
    return size(backing, node)
        .flatMap(now -> sizeGrown(backing, node).filter(then -> then.compareTo(now) < 0));
  }

  /** The layer's current backing on that node, while its declared backing is not inserted yet. */
  public Optional<PendingInsertion> pendingInsertion(Layer layer, NodeName node) {
    return cluster.lowerLayers(layer).stream()
        .flatMap(
            lower ->
                engines
                    .of(lower, BlockProvider.class)
                    .flatMap(engine -> engine.pendingInsertion(lower, node, this))
                    .stream())
        .findFirst();
  }

  /** Whether a lower layer is stopped on that node for a part of the plan. */
  public boolean isPausedBelow(Layer layer, NodeName node) {
    return cluster.downFrom(layer).stream()
        .filter(lower -> !lower.equals(layer))
        .anyMatch(
            lower ->
                engines
                    .of(lower, BlockConsumer.class)
                    .map(engine -> engine.isPaused(lower, node, this))
                    .orElse(false));
  }

  /** Whether the plan renames the layer's direct backing on that node. */
  public boolean isRenamedBelow(Layer layer, NodeName node) {
    return cluster.nodesOf(layer).contains(node)
        && cluster.allBelow(layer, node).stream()
            .anyMatch(
                backing ->
                    backing instanceof Below.OnLayer(var name)
                        && engines
                            .of(cluster.layer(name), BlockProvider.class)
                            .map(engine -> engine.isRenamed(cluster.layer(name), node, this))
                            .orElse(false));
  }

  /** The layers directly above this one on that node. */
  public List<Layer> above(Layer layer, NodeName node) {
    return cluster.above(layer, node);
  }

  /** A guard that the backing, once created on that node, reads as zeros. */
  public Optional<Guard> readsAsZeros(Below.Backing backing, NodeName node) {
    return switch (backing) {
      case Below.OnDisk _ -> Optional.empty();
      case Below.OnLayer(var name) ->
          engines
              .of(cluster.layer(name), BlockProvider.class)
              .flatMap(engine -> engine.readsAsZeros(cluster.layer(name), node, this));
    };
  }

  /** The commands that must run on the node right before the layer's device grows. */
  public List<Command> beforeItGrows(Layer layer, NodeName node) {
    return Neighbors.in(cluster).upToConsumers(layer).stream()
        .flatMap(
            upper ->
                engines
                    .of(upper, BlockConsumer.class)
                    .map(engine -> engine.beforeBackingGrows(upper, node, this))
                    .orElse(List.of())
                    .stream())
        .toList();
  }

  /**
   * The conditions that all layers up to the consumers are prepared for this one to grow on that
   * node.
   */
  public Set<Condition> abovePrepared(Layer layer, NodeName node) {
    Set<Condition> prepared = new HashSet<>();
    Neighbors.in(cluster)
        .upToConsumers(layer)
        .forEach(upper -> prepared.add(Condition.preparedForGrowth(upper.name(), node)));
    return Set.copyOf(prepared);
  }

  /** The conditions that all lower layers have grown on that node. */
  public Set<Condition> belowGrown(Layer layer, NodeName node) {
    Set<Condition> grown = new HashSet<>();
    cluster.downFrom(layer).stream()
        .filter(lower -> !lower.equals(layer))
        .forEach(lower -> grown.add(Condition.grown(lower.name(), node)));
    return Set.copyOf(grown);
  }

  /**
   * The nodes on which the layer is active. Above DRBD that is the primary (the observed one, else
   * the preferred one), otherwise all its nodes; never a node on which it yields to another layer.
   */
  public List<NodeName> activeOn(Layer layer) {
    return derived
        .of(
            Active.class,
            layer.name(),
            () ->
                new Active(
                    whereActive(layer).stream()
                        .filter(node -> yieldsTo(layer, node).isEmpty())
                        .toList()))
        .nodes();
  }

  /** The active layer to which this one yields on that node. */
  public Optional<LayerName> yieldsTo(Layer layer, NodeName node) {
    return cluster.yieldsTo(layer).filter(first -> activeOn(first).contains(node)).map(Drbd::name);
  }

  private record Active(List<NodeName> nodes) {}

  /** Whether that node must have no active layer for now, as during maintenance. */
  public boolean isInStandby(NodeName node) {
    return engines
        .implementing(NodeLifecycle.class)
        .anyMatch(engine -> engine.isInStandby(node, this));
  }

  private List<NodeName> whereActive(Layer layer) {
    return engines.of(layer).activeOn(layer, this).orElseGet(() -> whereLowerIsActive(layer));
  }

  private List<NodeName> whereLowerIsActive(Layer layer) {
    List<NodeName> nodes = cluster.nodesOf(layer);
    if (layer.over() instanceof Below.PerNode) {
      return nodes.stream().filter(node -> isLowerActive(layer, node)).toList();
    }
    return cluster.lowerLayers(layer).stream()
        .findFirst()
        .map(lower -> activeOn(lower).stream().filter(nodes::contains).toList())
        .orElse(nodes);
  }

  private boolean isLowerActive(Layer layer, NodeName node) {
    return cluster.allBelow(layer, node).stream()
        .allMatch(
            backing ->
                !(backing instanceof Below.OnLayer(var lower))
                    || activeOn(cluster.layer(lower)).contains(node));
  }

  /**
   * The conditions for creating the layer on that node: all lower layers exist, or are created
   * first.
   */
  public Set<Condition> belowReady(Layer layer, NodeName node) {
    Set<Condition> ready = new HashSet<>();
    for (Below.Backing backing : cluster.occupied(layer, node)) {
      if (backing instanceof Below.OnLayer(var lower)) {
        ready.add(Condition.ready(lower, node));
      }
    }
    return Set.copyOf(ready);
  }

  /** Whether the administrator has neither stopped nor paused the layer on that node. */
  public boolean mayStart(Layer layer, NodeName node) {
    return facts(node).flatMap(facts -> AdminState.of(layer.name(), facts)).isEmpty();
  }

  /**
   * The steps that start the layer on that node; none for a layer that is always active, stopped or
   * paused.
   */
  public List<Step> start(Layer layer, NodeName node) {
    return engines
        .of(layer, Activatable.class)
        .filter(_ -> mayStart(layer, node))
        .map(engine -> engine.start(layer, node, this))
        .orElse(List.of());
  }

  /** The steps that stop the layer on that node; none for a layer that is always active. */
  public List<Step> stop(Layer layer, NodeName node) {
    return engines
        .of(layer, Activatable.class)
        .map(engine -> engine.stop(layer, node, this))
        .orElse(List.of());
  }

  /** Whether the layer fits on a backing device of that size. */
  public Shrinking shrinking(Layer layer, NodeName node, Size device) {
    return engines
        .of(layer, BlockConsumer.class)
        .map(engine -> engine.shrinking(layer, node, device, this))
        .orElseGet(() -> Shrinking.unsupported(layer));
  }

  /** The reason why the layer's data cannot be replaced by a snapshot or a backup now. */
  public Optional<String> restoreObstacle(Layer layer) {
    return engines.of(layer, Workload.class).flatMap(engine -> engine.restoreObstacle(layer, this));
  }

  public Optional<String> swapObstacle(Layer layer) {
    return engines.of(layer, Workload.class).flatMap(engine -> engine.swapObstacle(layer, this));
  }

  /** The path of a container's or VM's own files; empty for other layers. */
  public Optional<String> files(Layer layer) {
    return engines.of(layer, Workload.class).flatMap(engine -> engine.files(layer, this));
  }
}
