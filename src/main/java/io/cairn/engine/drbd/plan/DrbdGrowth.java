package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.ClusterCondition;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.graph.Below;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The online resize of a resource whose backing disks grow on both nodes (drbdadm(8), {@code
 * resize}). A pair needs both replicas in sync, and never uses {@code --assume-peer-has-space} or
 * {@code --assume-clean}: both disks are measured, and the new area is resynced.
 *
 * <p>Internal metadata is at the end of the disk, and the kernel moves it during the resize; see
 * {@link MetadataOffsetMarker} for a node that stops before that.
 *
 * <p>With three nodes the lower resource grows first, then the stacked one, whose backing disk on
 * the pair's active node is the lower resource.
 */
public record DrbdGrowth(ResourceView view, Context context) {
  /** The smallest gain worth a resize: the formula for the metadata size is an estimate. */
  private static final Size LEAST = Size.mebibytes(2);

  private static final Size SLACK = Size.mebibytes(1);

  /** The size once both disks are as declared; empty if the resource gains nothing. */
  public Optional<Size> grown() {
    return now()
        .flatMap(has -> usableSize().filter(will -> will.bytes() - has.bytes() >= LEAST.bytes()));
  }

  private Optional<Size> now() {
    NodeName node = view.active().getFirst();
    return context
        .facts(node)
        .flatMap(facts -> facts.blocks().at(new DevicePath(view.slot().device())))
        .map(found -> found.size())
        .filter(size -> size.bytes() > 0);
  }

  /** The usable size of the smaller disk; empty while one size is unknown. */
  private Optional<Size> usableSize() {
    List<Size> disks = new ArrayList<>();
    for (NodeName node : view.nodes()) {
      context.sizeGrown(context.cluster().below(view.declared(), node), node).ifPresent(disks::add);
    }
    return disks.size() == view.nodes().size()
        ? disks.stream().min(Size::compareTo).map(disk -> Metadata.left(view.declared(), disk))
        : Optional.empty();
  }

  /** Whether the backing disk on that node is declared larger than its current size. */
  public boolean isDiskToGrow(NodeName node) {
    Below.Backing backing = context.cluster().below(view.declared(), node);
    Optional<Size> now = context.size(backing, node);
    return now.isPresent()
        && context
            .sizeGrown(backing, node)
            .filter(then -> then.compareTo(now.get()) > 0)
            .isPresent();
  }

  /**
   * The size to resize to; empty if no resize is needed. A larger disk needs one even without a
   * gain, and so does a marker that records a growth that DRBD may not have seen.
   */
  private Optional<Size> target() {
    boolean isToBeTold =
        view.nodes().stream().anyMatch(this::isDiskToGrow)
            || view.everywhere().stream().anyMatch(on -> on.known().growing().isPresent());
    return grown().or(() -> isToBeTold ? now() : Optional.empty());
  }

  /** Whether the replicas are in sync; otherwise a resync has to finish first. */
  private boolean isSettled() {
    return view.seen().stream().allMatch(on -> on.isConnected() && on.isUpToDate());
  }

  List<Step> steps() {
    Optional<Size> target = target();
    if (target.isEmpty()) {
      return List.of();
    }
    Size size = target.get();
    NodeName primary = view.active().getFirst();
    if (view.isSingle()) {
      return List.of(resizeSingle(primary, size));
    }
    List<Step> steps = new ArrayList<>();
    if (!isSettled()) {
      steps.add(settle(primary));
    }
    NodeName peer = view.peerOf(primary);
    // drbdadm-8.4(8), resize: one of the two must be primary
    Condition active = Condition.active(view.name(), primary);
    steps.add(tell(peer, size).needs(active).build());
    steps.add(
        tell(primary, size)
            .guard(view.guards().isPrimary())
            .needs(backingSizeKnown(peer), active)
            .build());
    steps.add(
        Step.layer(view.name(), "follow", peer)
            .says(
                "Wait until this node has the new size and both replicas are in sync",
                "the added space is resynced from " + primary)
            .mark(PlanSymbol.CHANGE)
            .runs(awaitSize(size), view.waits().sync())
            .check(hasSize(size))
            .check(view.guards().isUpToDateOnBoth())
            .needs(backingSizeKnown(primary))
            .provides(Condition.grown(view.name(), peer), Condition.grown(view.name(), primary))
            .build());
    new MetadataOffsetMarker(view, context)
        .forget(backingSizeKnown(view.near().map(ResourceView.NearEnd::active).orElse(primary)))
        .ifPresent(steps::add);
    return List.copyOf(steps);
  }

  static Condition settled(LayerName resource) {
    return ClusterCondition.SETTLED.of(resource);
  }

  private Step settle(NodeName primary) {
    return Step.layer(view.name(), "settle", primary)
        .says("Wait until both replicas are in sync", "a resize requires both replicas in sync")
        .mark(PlanSymbol.CHANGE)
        .runs(view.waits().connection(), view.waits().sync())
        .check(view.guards().isUpToDateOnBoth())
        .needs(Condition.active(view.name(), primary), DrbdPlanner.connected(view.name()))
        .provides(settled(view.name()))
        .build();
  }

  private Condition backingSizeKnown(NodeName node) {
    return LayerCondition.BACKING_SIZE_KNOWN.of(view.name(), node);
  }

  /** The device, and the layers above it, grow as soon as the first node resizes. */
  private Set<Condition> prepared() {
    return context.cluster().nodesOf(view.declared()).stream()
        .map(node -> Condition.preparedForGrowth(view.name(), node))
        .collect(Collectors.toSet());
  }

  private DevicePath disk(NodeName node) {
    return context.device(context.cluster().below(view.declared(), node), node);
  }

  private Step.Builder resizing(NodeName node, Size grown) {
    DevicePath disk = disk(node);
    return Step.layer(view.name(), "resize", node)
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().isBackedBy(disk))
        .guard(hasCapacity(disk, grown))
        .needs(context.belowGrown(view.declared(), node))
        .needs(prepared());
  }

  private Step resizeSingle(NodeName node, Size grown) {
    return resizing(node, grown)
        .says("Grow the resource to " + grown, "its backing disk has the space")
        .guard(view.guards().hasNoPeer())
        .runs(view.bitmap(context).resizeSingle(), MetadataOffsetMarker.forget(view.name()))
        .check(hasSize(grown))
        .needs(Condition.active(view.name(), node))
        .provides(Condition.grown(view.name(), node))
        .build();
  }

  private Step.Builder tell(NodeName node, Size grown) {
    Size has = now().orElseThrow();
    return resizing(node, grown)
        .says(
            "Tell DRBD that the local backing disk has space for " + grown.beside(has),
            "the resource has %s, and grows once the disks of both nodes have the space"
                .formatted(has.beside(grown)))
        .guard(view.guards().isConnected())
        .runs(
            view.waits().sync(),
            view.bitmap(context).resize(),
            MetadataOffsetMarker.forget(view.name()))
        .check(view.guards().isConnected())
        .needs(settled(view.name()))
        .provides(backingSizeKnown(node));
  }

  private static Guard hasCapacity(DevicePath disk, Size grown) {
    return Guard.that(
        disk + " has space for " + grown,
        """
        size=$(blockdev --getsize64 %1$s)
        [ "$size" -ge %2$d ] || { echo "the disk has $size bytes"; exit 1; }"""
            .formatted(Shell.quote(disk.text()), grown.bytes()));
  }

  private String measuredSize() {
    return "size=$(($(cat /sys/block/drbd%d/size) * 512))".formatted(view.slot().minor());
  }

  private Command awaitSize(Size grown) {
    return Command.script(
        """
        tries=0
        while %1$s; [ "$size" -lt %2$d ] && [ "$tries" -lt 120 ]; do
          progress "the DRBD device has $size bytes"
          tries=$((tries + 1))
          sleep 1
        done"""
            .formatted(measuredSize(), least(grown)));
  }

  private Guard hasSize(Size grown) {
    return Guard.that(
        view.slot().device() + " has " + grown + ", within " + SLACK,
        "%s\n[ \"$size\" -ge %d ] || { echo \"the DRBD device has $size bytes\"; exit 1; }"
            .formatted(measuredSize(), least(grown)));
  }

  private static long least(Size grown) {
    return grown.bytes() - SLACK.bytes();
  }
}
