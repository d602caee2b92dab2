package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.PendingInsertion;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.command.VgUnit;
import io.cairn.engine.lvm.sizing.VgGrowthAdvice;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The insertion of a layer below a volume group. The physical volume frees space at the end of its
 * current device, and LVM finds it on the new device afterwards (decision 0018).
 *
 * <p>Once the layer is inserted, a write that bypasses it would reach only one replica. So from
 * before the deactivation until then, the group's unit is blocked on all nodes. Before the
 * insertion, both nodes of the pair filter out the lower device, since both devices would show the
 * same group.
 */
public record VgLayerInsertion(
    VgLayers layers, NodeName node, Context context, LvmFacts facts, PendingInsertion still) {

  /**
   * The pending insertion; empty if the volume group is already on its declared device, or does not
   * exist yet.
   */
  public static Optional<VgLayerInsertion> of(
      VolumeGroup group, NodeName node, Context context, LvmFacts facts) {
    return context
        .pendingInsertion(group, node)
        .map(
            still ->
                new VgLayerInsertion(
                    new VgLayers(group, context.cluster()).at(node), node, context, facts, still));
  }

  /** The current device. */
  public DevicePath device() {
    return context.device(still.below(), node);
  }

  /** The future device. */
  DevicePath above() {
    return context.deviceBelow(layers.group(), node);
  }

  public boolean isInUse() {
    return facts.isRunning(Units.group(layers.name()));
  }

  /**
   * Whether LVM does not see the group now: the node was rebooted, or its filter is already
   * switched.
   */
  boolean isHidden() {
    return facts.group(layers.name()).isEmpty();
  }

  private Layer upper() {
    return context.cluster().lowerLayers(layers.group()).getFirst();
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  private static Extents fitting(Size device) {
    return Extents.ofDevice(device, Extents.DATA_START);
  }

  /** Whether the group fits into the space that the new layer leaves. */
  public Shrinking to(Size size) {
    Shrinking.Possible possible = new Shrinking.Possible(guards().isWithin(device(), size));
    Optional<Layer> lasting = lasting();
    if (lasting.isPresent()) {
      return new Shrinking.Refused(
          "%s is on %s, and Cairn does not stop that layer for this change."
              .formatted(lasting.get().name(), layers.name()),
          "To do it manually, create a separate three-node resource and copy the data.");
    }
    if (isHidden()) {
      return possible;
    }
    if (isInUse() && !unfinished().isEmpty()) {
      return new Shrinking.Refused(
          "%s has pending changes, which must be applied first.".formatted(layers.name()),
          "Restore the previous declaration of the layers below the volume group and apply,"
              + " then repeat this change.");
    }
    List<LvmFacts.Segment> segments = facts.segments(layers.group());
    if (segments.isEmpty() && !facts.volumes(layers.name()).isEmpty()) {
      return new Shrinking.Refused(
          "Cannot determine which extents at the end of %s are allocated.".formatted(layers.name()),
          "Check the segments on %s:\n  pvs --segments %s".formatted(node, device()));
    }
    return segments.stream()
        .max(Comparator.comparing(LvmFacts.Segment::end))
        .filter(last -> last.end() > fitting(size).count())
        .<Shrinking>map(last -> refused(last, size))
        .orElse(possible);
  }

  /** An upper layer that would not be stopped and restarted for the insertion. */
  private Optional<Layer> lasting() {
    return context.cluster().upFrom(layers.group()).stream()
        .filter(layer -> !layer.equals(layers.group()))
        .filter(
            layer ->
                switch (layer) {
                  case Volume _, ThinPool _, FileSystem _, TopLayer _ -> false;
                  case Partition _, Raid _, Luks _, ExistingLayer _, VolumeGroup _, Drbd _ -> true;
                })
        .findFirst();
  }

  /** The steps that a plan would have for the group without the insertion. */
  private List<Step> unfinished() {
    List<Step> steps = new ArrayList<>(new VgRepair(layers, node, context, facts).steps());
    steps.addAll(new VolumeRenaming(layers, node, context, facts).steps());
    steps.addAll(new LvPlanner(layers, node, context, facts).steps());
    steps.addAll(new VolumeGrowth(layers, node, context, facts).steps());
    steps.addAll(new VolumeShrinking(layers, node, context, facts).steps());
    return steps;
  }

  private Shrinking.Refused refused(LvmFacts.Segment last, Size size) {
    long more = last.end() - fitting(size).count();
    // one extra: the added space has its own metadata, which can reach into another extent
    long mebibytes = new Extents(more + 1).size().bytes() / Size.mebibytes(1).bytes();
    return new Shrinking.Refused(
        "%s needs %s free at the end of its physical volume, but %s is allocated there."
            .formatted(layers.name(), new Extents(more), last.volume()),
        "Restore the previous declaration, and "
            + VgGrowthAdvice.below(still.below(), context.cluster())
                .map(
                    layer ->
                        ("add free extents at the end of the volume group:\n  cairn grow %s +%dM\nThen"
                                + " repeat this change.")
                            .formatted(layer.name(), mebibytes))
                .orElseGet(() -> byHand(more, fitting(size).count())));
  }

  private String byHand(long more, long fitting) {
    return takes() - used() >= more
        ? ("free those extents online, on %s:\n  pvmove --alloc anywhere %s:%d-"
                + " %s:0-%d\nThen repeat this change.")
            .formatted(node, device(), fitting, device(), fitting - 1)
        : "declare smaller sizes in %s, which is full. Then repeat this change."
            .formatted(layers.name());
  }

  private long used() {
    return facts.segments(layers.group()).stream().mapToLong(LvmFacts.Segment::count).sum();
  }

  /** The nodes of the pair that answered the survey. */
  private List<NodeName> pair() {
    return context.cluster().nodesOf(still.below()).stream()
        .filter(each -> context.facts(each).isPresent())
        .toList();
  }

  private boolean isHeld(NodeName on) {
    return context.facts(on).flatMap(this::unitText).filter(VgUnit::isHeld).isPresent();
  }

  private Optional<String> unitText(NodeFacts there) {
    return there.file(Units.path(Units.group(layers.name()))).found();
  }

  /** The steps for the node where the group is active, including those of the pair's idle node. */
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    pair().stream().filter(each -> !isHeld(each)).forEach(each -> steps.add(hold(each)));
    if (isInUse() || facts.volumes(layers.name()).stream().anyMatch(Lv::isActive)) {
      steps.add(stop());
    }
    Size usableSize =
        context.size(context.cluster().below(layers.group(), node), node).orElseThrow();
    if (isHidden() || takes() > fitting(usableSize).count()) {
      steps.add(cut(usableSize));
    }
    pair().forEach(each -> steps.add(release(each)));
    Step.Builder start =
        VgPlanner.starting(
            layers, node, context, "the volume group was deactivated to insert a layer below it");
    pair().forEach(each -> start.needs(released(each)));
    steps.add(start.build());
    return List.copyOf(steps);
  }

  private Step stop() {
    Step.Builder step =
        VgPlanner.stopping(
                layers, node, context, upper().name() + " is being inserted below the volume group")
            .needs(Condition.held(layers.name(), node));
    if (!isInUse()) {
      // the unit was interrupted while it deactivated, and would not try again
      step.runs(Command.exec("vgchange", "--activate", "n", "--", layers.name().text()));
    }
    // pvmove leaves the pool metadata spare active, and vgchange skips it (2.03.16)
    facts.volumes(layers.name()).stream()
        .filter(volume -> volume.name().endsWith("_pmspare") && volume.isActive())
        .map(volume -> layers.name() + "/" + volume.name())
        .forEach(spare -> step.runs(Command.exec("lvchange", "--activate", "n", "--", spare)));
    return step.build();
  }

  private long takes() {
    return facts.members(layers.name()).stream().mapToLong(Pv::extents).sum();
  }

  private Step hold(NodeName on) {
    Step.Builder step =
        Step.layer(layers.name(), "hold", on)
            .says(
                "Block automatic activation of " + layers.name() + " temporarily",
                "from now on, no write may bypass " + upper().name())
            .mark(PlanSymbol.CHANGE)
            .runs(unit(on, VgUnit.Use.HELD), UnitCommands.RELOAD)
            .needs(VgPlanner.prepared(layers.name(), on))
            .needs(Condition.readyForInsertion(upper().name(), node));
    // the upper layers do not start then either
    context
        .cluster()
        .upFrom(layers.group())
        .forEach(each -> step.provides(Condition.held(each.name(), on)));
    return step.build();
  }

  private Command unit(NodeName on, VgUnit.Use use) {
    return Command.put(VgPlanner.unit(layers, on, context, use));
  }

  private Step cut(Size usableSize) {
    CreateIfMissing unless = new CreateIfMissing(upper().name().text(), still.isInserted());
    List<Guard> free =
        List.of(
            Guard.isDeviceOf(still.below().name(), device()),
            Guard.isPrimary(still.below().name()),
            guards().isInactive(),
            guards().isOn(device()),
            Guard.isClosed(device()));
    Step.Builder step =
        Step.layer(layers.name(), "shrink", node)
            .says(
                "Shrink the physical volume to %s on %s".formatted(fitting(usableSize), device()),
                "the metadata of %s goes after these extents".formatted(upper().name()))
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .guard(unless.easedGuard(free))
            .runs(
                unless.easedCommand(
                    free, List.of(LvmCommands.cutDevice(device(), fitting(usableSize)))))
            .check(guards().isWithin(device(), usableSize))
            .needs(NodeCondition.PACKAGES.on(node))
            .needs(Condition.active(still.below().name(), node))
            .needs(Condition.readyForInsertion(upper().name(), node))
            .needs(Condition.stopped(layers.name(), node))
            .provides(Condition.shrunk(layers.name(), node));
    pair().forEach(each -> step.needs(Condition.held(layers.name(), each)));
    return step.build();
  }

  /** Orders the step that restricts LVM's filter on that node to the new layer. */
  void releaseBacking(Step.Builder step, NodeName on) {
    NodeName active = context.activeOn(layers.group()).getFirst();
    step.needs(
            Condition.held(layers.name(), on),
            Condition.stopped(layers.name(), active),
            Condition.shrunk(layers.name(), active))
        .provides(Condition.backingReleased(layers.name(), on));
  }

  /** The condition that the volume group is active again on the same node. */
  Condition inUseAgain() {
    return Condition.active(layers.name(), context.activeOn(layers.group()).getFirst());
  }

  private Step release(NodeName on) {
    return Step.layer(layers.name(), "release", on)
        .says(
            "Allow activation of " + layers.name() + " again",
            upper().name() + " is below the volume group by then")
        .mark(PlanSymbol.CHANGE)
        .runs(unit(on, VgUnit.Use.DECLARED), UnitCommands.RELOAD)
        .needs(Condition.active(upper().name(), node))
        .provides(released(on))
        .build();
  }

  private Condition released(NodeName on) {
    return LayerCondition.RELEASED.of(layers.name(), on);
  }
}
