package io.cairn.engine.drbd;

import io.cairn.contract.Activatable;
import io.cairn.contract.Alerting;
import io.cairn.contract.BlockConsumer;
import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Measured;
import io.cairn.contract.Measured.Measurement;
import io.cairn.contract.NodeLifecycle;
import io.cairn.contract.PendingInsertion;
import io.cairn.contract.Requirements;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.check.DeclaredResourceRules;
import io.cairn.engine.drbd.check.DrbdRules;
import io.cairn.engine.drbd.check.ReplicaRules;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.plan.BackingDiskRename;
import io.cairn.engine.drbd.plan.DrbdGrowth;
import io.cairn.engine.drbd.plan.DrbdOperations;
import io.cairn.engine.drbd.plan.DrbdPlanner;
import io.cairn.engine.drbd.plan.DrbdRemoval;
import io.cairn.engine.drbd.plan.MetadataOffsetMarker;
import io.cairn.engine.drbd.plan.NodeSetup;
import io.cairn.engine.drbd.plan.PrimaryPlacement;
import io.cairn.engine.drbd.plan.ReplicaRebuild;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.drbd.plan.SplitBrainResolution;
import io.cairn.engine.drbd.plan.StackedEndpoint;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResourceFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The engine for DRBD: block devices replicated between nodes. */
public final class DrbdEngine
    implements Activatable,
        BlockProvider,
        BlockConsumer,
        NodeLifecycle,
        Measured,
        Alerting,
        FailbackCheck.Source {
  @Override
  public String name() {
    return "drbd";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Drbd;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    boolean isRouted = new ReplicationLink(cluster, (Drbd) layer).isRouted();
    return new Requirements(
        isRouted ? List.of("drbd-utils", "iputils-arping") : List.of("drbd-utils"),
        List.of("drbd"));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ResourceGuide((Drbd) layer, cluster);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return DrbdProbes.of(cluster, node);
  }

  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    return DeclaredResources.on(cluster, node).stream()
        .filter(resource -> !cluster.isSingle(resource))
        .map(
            resource -> {
              int port = MinorPortAllocation.in(context).of(resource.name()).port();
              FirewallPorts toNodes =
                  FirewallPorts.toNodes(
                      PortPurpose.DRBD.label() + resource.name(),
                      FirewallPorts.Transport.TCP,
                      port,
                      port,
                      cluster.nodesOf(resource),
                      cluster);
              return resource.pair().map(near -> toNodes.alsoFor(near.address())).orElse(toNodes);
            })
        .toList();
  }

  @Override
  public String aboutToStart() {
    return BootPromotion.script();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    List<NodeName> before = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      if (!DeclaredResources.on(context.cluster(), node).isEmpty()
          && context.facts(node).isPresent()) {
        DrbdFacts facts = new DrbdFacts(context.facts(node).orElseThrow());
        NodeSetup setup = new NodeSetup(node, facts, context.cluster());
        steps.addAll(setup.steps(context));
        setup.handBack(before).ifPresent(steps::add);
        before.add(node);
      }
    }
    steps.addAll(
        views(context).parallelStream()
            .filter(view -> view.isWhole() && DrbdRules.errors(view, context).isEmpty())
            .flatMap(view -> new DrbdPlanner(view, context).steps().stream())
            .toList());
    return List.copyOf(steps);
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return new DrbdRemoval(view(layer, context), context).steps();
  }

  @Override
  public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return Optional.of(new DevicePath(MinorPortAllocation.in(context).of(layer.name()).device()));
  }

  /** The size of the DRBD device; before it is up, the usable size of the smallest backing disk. */
  @Override
  public Optional<Size> size(Layer layer, NodeName node, Context context) {
    return BlockProvider.super
        .size(layer, node, context)
        .filter(size -> size.bytes() > 0)
        .or(
            () ->
                context.cluster().nodesOf(layer).stream()
                    .flatMap(
                        each -> context.size(context.cluster().below(layer, each), each).stream())
                    .min(Size::compareTo)
                    .map(disk -> Metadata.left((Drbd) layer, disk)));
  }

  @Override
  public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    return new DrbdGrowth(view(layer, context), context)
        .grown()
        .or(() -> size(layer, node, context));
  }

  /** Internal metadata is at the end of the disk, and 8.4 cannot move it to a smaller end. */
  @Override
  public Shrinking shrinking(Layer layer, NodeName node, Size device, Context context) {
    return new Shrinking.Refused(
        layer.name()
            + (((Drbd) layer).metadata().isPresent()
                ? " uses this volume,"
                : " is backed by this volume: DRBD's metadata is at the end of each replica,")
            + " and all replicas would have to shrink at the same moment.",
        "Declare the current size. To shrink by hand, create a smaller volume with a new resource, and copy the data.");
  }

  @Override
  public Optional<String> backingRenameObstacle(Layer layer, NodeName node, Context context) {
    return new BackingDiskRename(view(layer, context), context).whyNot();
  }

  @Override
  public Optional<PendingInsertion> pendingInsertion(Layer layer, NodeName node, Context context) {
    ResourceView view = view(layer, context);
    return view.near()
        .map(near -> context.cluster().layer(near.lower()))
        .filter(lower -> view.needsInsertion() && context.cluster().nodesOf(lower).contains(node))
        .map(lower -> new PendingInsertion(lower, view.guards().hasHistory()));
  }

  @Override
  public List<Command> beforeBackingGrows(Layer layer, NodeName node, Context context) {
    return new MetadataOffsetMarker(view(layer, context), context).beforeGrowth(node);
  }

  @Override
  public Optional<List<NodeName>> activeOn(Layer layer, Context context) {
    ResourceView view = view(layer, context);
    return Optional.of(
        view.declared().isShared()
            ? view.active().stream().filter(node -> !context.isInStandby(node)).toList()
            : view.active());
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    ResourceView view = view(layer, context);
    return DrbdRemoval.isLeftOver(view, node, context)
        ? List.of()
        : withShared(List.of(PrimaryPlacement.promote(view, node, IN_USE)), layer, node, context);
  }

  private static final String IN_USE = "this node is to be the primary";

  private List<Step> withShared(List<Step> promote, Layer layer, NodeName node, Context context) {
    return shared(layer, node, context).map(shared -> shared.started(promote)).orElse(promote);
  }

  /** The resource stacked on this one for a third node, as seen from that node of the pair. */
  private Optional<StackedEndpoint> shared(Layer layer, NodeName node, Context context) {
    return context.cluster().above(layer).stream()
        .filter(Drbd.class::isInstance)
        .findFirst()
        .map(upper -> new StackedEndpoint(view(upper, context), node, layer.name()));
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    Step demote = PrimaryPlacement.demote(view(layer, context), node, context);
    return shared(layer, node, context)
        .map(shared -> shared.stopped(demote))
        .orElseGet(() -> List.of(demote));
  }

  @Override
  public List<LayerState> states(Context context) {
    return views(context).stream().flatMap(view -> DrbdStates.of(view, context)).toList();
  }

  @Override
  public List<Alerting.Alert> alerts(NodeName node, Cluster cluster) {
    return DeclaredResources.on(cluster, node).stream()
        .flatMap(
            resource ->
                Stream.concat(
                    new ReplicaLag(resource).alert(node).stream(),
                    ExternalMetadata.of(resource, node, cluster)
                        .map(it -> it.alert(node))
                        .stream()))
        .toList();
  }

  @Override
  public List<Measurement> measurements(Context context) {
    return views(context).stream().flatMap(view -> DrbdStates.outOfSync(view, context)).toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return DeclaredResourceRules.of(cluster);
  }

  @Override
  public List<Finding> check(Context context) {
    return DrbdRules.of(context, views(context));
  }

  /**
   * A pending full sync.
   *
   * @param from the node with the only remaining replica
   */
  public record Copying(NodeName from, NodeName to) {}

  /**
   * The full sync that a single remaining replica needs; empty with two replicas, or if unknown.
   */
  public Optional<Copying> toBeCopied(Drbd resource, Context context) {
    return ReplicaRebuild.of(view(resource, context))
        .map(rebuild -> new Copying(rebuild.from().node(), rebuild.to().node()));
  }

  /**
   * Promotes the resource on that node without its peer. The operator has proved or confirmed that
   * the peer is dead. The node refuses while the peer answers, or if the replica is not up to date.
   */
  public List<Step> failoverStart(Drbd resource, NodeName node, Context context) {
    return withShared(
        new DrbdOperations(view(resource, context), context).failoverStart(node),
        resource,
        node,
        context);
  }

  /**
   * The disk state of an inconsistent replica, which {@link #failoverStart} would refuse; empty if
   * the replica is usable or down.
   */
  public Optional<String> unfitAlone(Drbd resource, NodeName node, Context context) {
    return view(resource, context)
        .on(node)
        .flatMap(ResourceView.OnNode::minor)
        .map(minor -> minor.disk().local())
        .filter(disk -> disk == DiskState.INCONSISTENT || disk.isDetached())
        .map(DiskState::toString);
  }

  /** Whether the node has the holder marker, but not its disk, which may have the latest writes. */
  public boolean lostDiskAsHolder(Drbd resource, NodeName node, Context context) {
    return view(resource, context)
        .on(node)
        .filter(on -> on.known().mark().isPresent())
        .flatMap(ResourceView.OnNode::minor)
        .filter(minor -> minor.disk().local().isDetached())
        .isPresent();
  }

  /** Whether the resource is down on a node that answers. */
  public boolean isDown(Drbd resource, NodeName node, Context context) {
    return view(resource, context).on(node).filter(on -> on.minor().isEmpty()).isPresent();
  }

  /** Whether DRBD knows that the replica on that node is outdated. */
  public boolean isOutdated(Drbd resource, NodeName node, Context context) {
    return new DrbdOperations(view(resource, context), context).isOutdated(node);
  }

  /**
   * Whether the resource is primary on the node, with I/O suspended until the lost peer is fenced.
   */
  public boolean awaitsFencing(Drbd resource, NodeName node, Context context) {
    ResourceView view = view(resource, context);
    return view.on(node).filter(new ReplicaRules(view, context)::awaitsFencing).isPresent();
  }

  /**
   * Resumes I/O on such a primary, once its peer is known to be off.
   *
   * @param ban keeps the peer from taking over with its older replica
   */
  public Step resume(Drbd resource, NodeName node, List<Command> ban, Context context) {
    return new DrbdOperations(view(resource, context), context).resume(node, ban);
  }

  /** Reconnects the returned node and waits for the resync; the roles stay. */
  public List<Step> rejoin(Drbd resource, NodeName node, Context context) {
    return new DrbdOperations(view(resource, context), context).rejoin(node);
  }

  /** The resource's split brain, with the facts of both sides; empty if there is none. */
  public Optional<SplitBrain> splitBrain(Drbd resource, Context context) {
    return SplitBrain.of(view(resource, context), context);
  }

  /**
   * Resolves a split brain. The victim loses its changes since the split, or all its data if the
   * replicas are unrelated. Steps that provide {@code stopped} have stopped the upper layers there.
   */
  public List<Step> resolve(Drbd resource, SplitBrain split, NodeName keep, Context context) {
    return new SplitBrainResolution(view(resource, context), context, split, keep).steps();
  }

  /** Makes that replica the target of a full resync; {@link #takeDown} precedes. */
  public Step invalidate(Drbd resource, NodeName node, NodeName source, Context context) {
    return new DrbdOperations(view(resource, context), context).invalidate(node, source);
  }

  /** Lets the resource come up again after {@link #takeDown}. */
  public List<Step> allowUp(Drbd resource, Context context) {
    return new DrbdOperations(view(resource, context), context).allowUp();
  }

  /**
   * Takes the resource down on every reachable node and keeps it down, even across a reboot. The
   * upper layers are already stopped.
   *
   * @param until the snapshot that the replicas are about to roll back to; nothing else may use the
   *     resource before that
   * @param keep the snapshot that will hold the current state
   */
  public List<Step> takeDown(
      Drbd resource, SnapshotName until, SnapshotName keep, Context context) {
    return new DrbdOperations(view(resource, context), context).takeDown(until, keep);
  }

  /**
   * The snapshot of an interrupted rollback on that node; {@link #takeDown} keeps the resource down
   * meanwhile.
   */
  public Optional<SnapshotName> goingBackTo(Drbd resource, NodeName node, Context context) {
    return recorded(view(resource, context), node, ResourceFacts::goingBackTo);
  }

  /** The snapshot in which that rollback keeps the former state. */
  public Optional<SnapshotName> keeping(Drbd resource, NodeName node, Context context) {
    return recorded(view(resource, context), node, ResourceFacts::keeping);
  }

  private static Optional<SnapshotName> recorded(
      ResourceView view, NodeName node, Function<ResourceFacts, Optional<String>> field) {
    return view.everywhere().stream()
        .filter(on -> on.node().equals(node))
        .flatMap(on -> field.apply(on.known()).stream())
        .filter(SnapshotName::isValid)
        .map(SnapshotName::new)
        .findFirst();
  }

  /**
   * Waits on the primary until the peers have all writes; fails after 20 s. The upper layers are
   * quiesced meanwhile.
   */
  public List<Step> drain(Drbd resource, Context context) {
    return new DrbdOperations(view(resource, context), context).drain();
  }

  /** Runs an online verification; fails with the out-of-sync amount if blocks differ. */
  public List<Step> verify(Drbd resource, Context context) {
    return new DrbdOperations(view(resource, context), context).verify();
  }

  private List<ResourceView> views(Context context) {
    MinorPortAllocation allotment = MinorPortAllocation.in(context);
    return DeclaredResources.all(context.cluster()).stream()
        .map(resource -> ResourceView.of(resource, context, allotment))
        .toList();
  }

  private ResourceView view(Layer layer, Context context) {
    if (layer instanceof Drbd drbd) {
      return ResourceView.of(drbd, context, MinorPortAllocation.in(context));
    }
    throw new IllegalArgumentException("This is a bug in Cairn: not a DRBD layer: " + layer.name());
  }

  @Override
  public List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster) {
    return DeclaredResources.on(cluster, node).stream()
        .filter(moving::contains)
        .flatMap(resource -> ExternalMetadata.of(resource, node, cluster).stream())
        .map(ExternalMetadata::failbackCheck)
        .toList();
  }
}
