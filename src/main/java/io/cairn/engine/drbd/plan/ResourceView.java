package io.cairn.engine.drbd.plan;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdRole;
import io.cairn.contract.step.Condition;
import io.cairn.engine.drbd.command.BitmapCommands;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdWaits;
import io.cairn.engine.drbd.state.BackingContent;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.GenerationIds;
import io.cairn.engine.drbd.state.HolderMark;
import io.cairn.engine.drbd.state.LargeDisk;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.engine.drbd.state.ResourceFacts;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.NearPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One declared resource with everything that the survey saw of it.
 *
 * @param nodes the two endpoints; for a pair, its active node
 * @param seen the endpoints that answered, in file order
 * @param near the endpoint that is a pair; empty if both endpoints are single nodes
 * @param groupNode the current or future primary of the resources that move together with this one;
 *     empty if it moves alone, or if no member determines the node
 */
public record ResourceView(
    Drbd declared,
    MinorPortAllocation.Slot slot,
    List<NodeName> nodes,
    List<OnNode> seen,
    Optional<NearEnd> near,
    Optional<NodeName> groupNode) {
  public ResourceView {
    nodes = List.copyOf(nodes);
    seen = List.copyOf(seen);
  }

  /**
   * The endpoint that is a pair of nodes with a lower resource.
   *
   * @param active the node where the lower resource is, or will be, primary
   * @param idle the other node, if it answered
   */
  public record NearEnd(NearPair declared, NodeName active, Optional<OnNode> idle) {
    public LayerName lower() {
      return declared.lower();
    }
  }

  /**
   * The resource on one node.
   *
   * @param minor the kernel's state of the device; empty if the resource is down
   */
  public record OnNode(
      NodeName node, DrbdFacts facts, ResourceFacts known, Optional<ProcDrbd.Minor> minor) {
    public boolean isPrimary() {
      return minor.filter(ProcDrbd.Minor::isPrimary).isPresent();
    }

    public boolean isConnected() {
      return minor.filter(ProcDrbd.Minor::isConnected).isPresent();
    }

    /** Whether the node is not even trying to connect. */
    public boolean isStandAlone() {
      return minor.filter(seen -> seen.connection() == ConnectionState.STANDALONE).isPresent();
    }

    public boolean isUpToDate() {
      return minor.filter(ProcDrbd.Minor::isUpToDate).isPresent();
    }

    /** Whether the holder marker allows a promotion at boot without the peer. */
    boolean mayStartAlone() {
      return known.mark().filter(mark -> mark.reach() == HolderMark.Reach.ALONE).isPresent();
    }

    /** Whether the resource is up without a local disk, as after an I/O error. */
    boolean isDiskless() {
      return minor.filter(seen -> seen.disk().local() == DiskState.DISKLESS).isPresent();
    }

    /** Whether the resource is up, and neither this node nor the peer has a usable replica. */
    boolean lacksGoodReplica() {
      return minor
          .filter(seen -> !seen.isUpToDate() && seen.disk().peer() != DiskState.UP_TO_DATE)
          .isPresent();
    }

    /** Whether the resource never held data on this node. */
    public boolean isNew() {
      return switch (known.disk().metadata()) {
        case Metadata.None _, Metadata.JustCreated _ -> true;
        case Metadata.OutOfReach _ -> known.mark().isEmpty() && known.roles().isEmpty();
        case Metadata.Used _, Metadata.AtOldOffset _, Metadata.ToInsert _, Metadata.Unknown _ ->
            false;
      };
    }

    /**
     * The view while the lower resource is unreadable; if that does not exist yet, its disks
     * decide.
     */
    private OnNode over(ResourceView lower) {
      ResourceFacts.Disk disk = known.disk();
      ResourceFacts.Disk told =
          switch (disk.metadata()) {
            case Metadata.Unknown _ -> disk.with(new Metadata.OutOfReach());
            case Metadata.None _ when InitialSync.of(lower) instanceof InitialSync.Skip ->
                disk.with(new BackingContent.Zero());
            // the lower resource is down, so its missing device says nothing about its content
            case Metadata.None _ when isDownWithHistory(lower) ->
                disk.with(new Metadata.OutOfReach());
            case Metadata.None _, Metadata.JustCreated _, Metadata.Used _ -> disk;
            case Metadata.AtOldOffset _, Metadata.OutOfReach _, Metadata.ToInsert _ -> disk;
          };
      return new OnNode(node, facts, known.with(told), minor);
    }

    private boolean isDownWithHistory(ResourceView lower) {
      return lower.on(node).filter(on -> on.minor().isEmpty() && !on.isNew()).isPresent();
    }

    public Optional<GenerationIds> ids() {
      return known.disk().metadata() instanceof Metadata.Used(var ids)
          ? Optional.of(ids)
          : Optional.empty();
    }
  }

  public static ResourceView of(Drbd resource, Context context, MinorPortAllocation allotment) {
    return context
        .derived()
        .of(ResourceView.class, resource.name(), () -> looked(resource, context, allotment));
  }

  private static ResourceView looked(
      Drbd resource, Context context, MinorPortAllocation allotment) {
    return resource
        .pair()
        .map(pair -> overPair(resource, pair, context, allotment))
        .orElseGet(
            () ->
                ofTwoNodes(resource, context, allotment, groupNode(resource, context, allotment)));
  }

  private static ResourceView ofTwoNodes(
      Drbd resource, Context context, MinorPortAllocation allotment, Optional<NodeName> groupNode) {
    List<NodeName> nodes = context.cluster().nodesOf(resource);
    MinorPortAllocation.Slot slot = allotment.of(resource.name());
    return new ResourceView(
        resource, slot, nodes, seen(resource, nodes, slot, context), Optional.empty(), groupNode);
  }

  /** Applies the order of {@link #active} to all members at once. */
  private static Optional<NodeName> groupNode(
      Drbd resource, Context context, MinorPortAllocation allotment) {
    DrbdGroup group = context.cluster().groupOf(resource);
    if (!group.hasSeveral()) {
      return Optional.empty();
    }
    List<ResourceView> members =
        group.members().stream()
            .map(member -> ofTwoNodes(member, context, allotment, Optional.empty()))
            .toList();
    return Stream.<Function<ResourceView, Optional<NodeName>>>of(
            member -> member.primaries().stream().findFirst(),
            ResourceView::toldByPeer,
            ResourceView::holder,
            ResourceView::withOnlyReplica)
        .flatMap(evidence -> members.stream().map(evidence).flatMap(Optional::stream))
        .findFirst();
  }

  private static ResourceView overPair(
      Drbd resource, NearPair pair, Context context, MinorPortAllocation allotment) {
    Drbd declaredLower = (Drbd) context.cluster().layer(pair.lower());
    ResourceView lower = of(declaredLower, context, allotment);
    NodeName active = lower.active().getFirst();
    List<NodeName> ends = new ArrayList<>(context.cluster().nodesOf(resource));
    NodeName idle = lower.peerOf(active);
    ends.remove(idle);
    MinorPortAllocation.Slot slot = allotment.of(resource.name());
    boolean isReadable = lower.on(active).filter(OnNode::isPrimary).isPresent();
    List<OnNode> seen = new ArrayList<>();
    for (OnNode on : seen(resource, ends, slot, context)) {
      seen.add(on.node().equals(active) && !isReadable ? on.over(lower) : on);
    }
    Optional<OnNode> other = seen(resource, List.of(idle), slot, context).stream().findFirst();
    ResourceView view =
        new ResourceView(
            resource,
            slot,
            ends,
            seen,
            Optional.of(new NearEnd(pair, active, other)),
            Optional.empty());
    return StackedResourceInsertion.isPending(view, lower) ? view.withoutNearEnd() : view;
  }

  /** The view with the resource absent on the pair, where the insertion will create it. */
  private ResourceView withoutNearEnd() {
    List<OnNode> ends = new ArrayList<>();
    for (OnNode on : seen) {
      ResourceFacts.Disk seen = on.known().disk();
      ResourceFacts.Disk disk = seen.with(new Metadata.ToInsert(seen.metadata()));
      ends.add(
          on.node().equals(near.orElseThrow().active())
              ? new OnNode(on.node(), on.facts(), on.known().with(disk), Optional.empty())
              : on);
    }
    return new ResourceView(declared, slot, nodes, ends, near, groupNode);
  }

  private static List<OnNode> seen(
      Drbd resource, List<NodeName> nodes, MinorPortAllocation.Slot slot, Context context) {
    List<OnNode> seen = new ArrayList<>();
    for (NodeName node : nodes) {
      context
          .facts(node)
          .map(DrbdFacts::new)
          .ifPresent(
              facts ->
                  facts
                      .resource(resource.name())
                      .ifPresent(
                          known ->
                              seen.add(
                                  new OnNode(
                                      node,
                                      facts,
                                      fresh(known, resource, node, context),
                                      facts.minor(slot.minor())))));
    }
    return seen;
  }

  /** A backing device that is yet to be created may start as zeros. */
  private static ResourceFacts fresh(
      ResourceFacts known, Drbd resource, NodeName node, Context context) {
    ResourceFacts.Disk disk = known.disk();
    return disk.kernelPath().isEmpty() && disk.blankness() instanceof BackingContent.NotAsked
        ? context
            .readsAsZeros(context.cluster().below(resource, node), node)
            .map(guard -> known.with(disk.with(new BackingContent.Fresh(guard))))
            .orElse(known)
        : known;
  }

  /** Whether the resource is yet to be inserted between the lower resource and its upper layers. */
  public boolean needsInsertion() {
    return seen.stream().anyMatch(on -> on.known().disk().metadata() instanceof Metadata.ToInsert);
  }

  /** Every node that has the resource's files, whether it is an endpoint now or not. */
  public List<OnNode> everywhere() {
    List<OnNode> all = new ArrayList<>(seen);
    near.flatMap(NearEnd::idle).ifPresent(all::add);
    return List.copyOf(all);
  }

  /** The conditions for bringing the resource up on that node. */
  Set<Condition> lowerActive(NodeName node) {
    return near.filter(end -> end.active().equals(node))
        .map(end -> Set.of(Condition.active(end.lower(), node)))
        .orElse(Set.of());
  }

  public LayerName name() {
    return declared.name();
  }

  /** Whether the resource is declared without a peer. */
  public boolean isSingle() {
    return nodes.size() == 1;
  }

  /** Whether the node's resource file names no peer, whatever is declared now. */
  public boolean isConfiguredSingle(NodeName node) {
    return file(node).filter(file -> file.isOurs() && file.ends().size() == 1).isPresent();
  }

  /** Whether all endpoints answered; otherwise nothing is planned. */
  public boolean isWhole() {
    return nodes.size() <= 2 && seen.size() == nodes.size();
  }

  public Optional<OnNode> on(NodeName node) {
    return seen.stream().filter(one -> one.node().equals(node)).findFirst();
  }

  /**
   * Whether bringing the resource up completed. After an interruption the kernel has the device,
   * perhaps without disk and connection, and the unit is inactive.
   */
  public boolean isBroughtUp(OnNode on) {
    return on.minor().isPresent() && on.known().isActive(DrbdPaths.upUnit(name()));
  }

  /** The peer of that node. */
  public NodeName peerOf(NodeName node) {
    return nodes.stream().filter(one -> !one.equals(node)).findFirst().orElse(node);
  }

  BitmapCommands bitmap(Context context) {
    return new BitmapCommands(name(), slot.minor(), LargeDisk.of(declared, context).isPresent());
  }

  DrbdWaits waits() {
    return new DrbdWaits(name(), slot.minor());
  }

  public DrbdGuards guards() {
    return new DrbdGuards(name(), slot);
  }

  /** The resource file on that node. */
  public Optional<ResourceFile> file(NodeName node) {
    return everywhere().stream()
        .filter(one -> one.node().equals(node))
        .findFirst()
        .flatMap(one -> one.facts().file(DrbdPaths.resource(name())));
  }

  /**
   * The current or future primary. In order: the observed primary, the node of its group, the last
   * primary, the node with the only replica, the preferred node.
   */
  public List<NodeName> active() {
    if (declared.isShared()) {
      return nodes;
    }
    List<NodeName> primaries = primaries();
    if (!primaries.isEmpty()) {
      return primaries;
    }
    return List.of(
        toldByPeer()
            .or(() -> groupNode)
            .or(this::holder)
            .or(this::withOnlyReplica)
            .orElseGet(this::preferred));
  }

  /**
   * Whether the node has written without its peer's replica, and the peer has not taken over since.
   * A new generation alone does not prove that: a secondary also begins one when a diskless primary
   * refuses it (drbd_state.c, after_state_ch).
   */
  public boolean wasLastPrimary(OnNode on) {
    return on.ids().filter(GenerationIds::tracksChanges).isPresent()
        && on.known().mark().isPresent()
        && on(peerOf(on.node())).filter(peer -> peer.known().mark().isEmpty()).isPresent();
  }

  /** The nodes that answered, and are primary. */
  public List<NodeName> primaries() {
    return seen.stream().filter(OnNode::isPrimary).map(OnNode::node).toList();
  }

  private Optional<NodeName> toldByPeer() {
    return seen.stream()
        .filter(one -> one.minor().filter(m -> m.role().peer() == DrbdRole.PRIMARY).isPresent())
        .map(one -> peerOf(one.node()))
        .findFirst();
  }

  /** The peer's full sync may take hours. */
  private Optional<NodeName> withOnlyReplica() {
    return ReplicaRebuild.of(this).map(rebuild -> rebuild.from().node());
  }

  private Optional<NodeName> holder() {
    List<NodeName> marked =
        seen.stream().filter(one -> one.known().mark().isPresent()).map(OnNode::node).toList();
    return marked.contains(preferred()) ? Optional.of(preferred()) : marked.stream().findFirst();
  }

  /** The node that the cluster file prefers; for a pair, its active node. */
  NodeName preferred() {
    return declared.prefer().filter(nodes::contains).orElse(nodes.getFirst());
  }
}
