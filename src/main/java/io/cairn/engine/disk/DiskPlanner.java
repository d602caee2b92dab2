package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Partition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The planner for one disk of one node. */
record DiskPlanner(DiskView view, Context context) {

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Optional<Device> disk = view.disk();
    if (disk.isPresent() && view.shared().isPresent()) {
      return new SharedDiskPlanner(view, view.shared().get(), context).steps();
    }
    if (disk.isEmpty() || !view.foreign().isEmpty()) {
      return steps;
    }
    steps.addAll(new PartitionGrowth(view, context).steps());
    List<String> present = new ArrayList<>(view.present());
    Optional<Condition> before = Optional.empty();
    for (Partition layer : view.declared()) {
      if (view.partition(layer).isEmpty()) {
        steps.add(make(layer, disk.get(), present, before));
        before = Optional.of(Condition.ready(layer.name(), view.node()));
        present.add(PartitionName.of(layer));
      }
    }
    return steps;
  }

  private Step make(
      Partition layer, Device disk, List<String> present, Optional<Condition> before) {
    DiskCommands commands = new DiskCommands(view.path());
    Step.Builder step =
        Step.layer(layer.name(), "create", view.node())
            .says(
                "Create partition %s (%s) on %s"
                    .formatted(
                        layer.name(),
                        layer.size().map(Object::toString).orElse("all remaining space"),
                        view.path()),
                present.isEmpty() ? "the disk is blank" : "the partition does not exist")
            .effect(Effect.DESTRUCTIVE)
            .guard(commands.isDisk(disk.size()));
    if (present.isEmpty()) {
      step.guard(commands.isBlank())
          .guard(BlankDevice.isZeroAtItsBeginning(view.path()))
          .guard(commands.isUnused())
          .guard(Guard.isClosed(view.path()))
          .runs(commands.first(layer), Command.SETTLE);
    } else {
      step.guard(commands.holdsOnly(present))
          .runs(commands.further(layer), commands.tellKernel(), Command.SETTLE);
    }
    before.ifPresent(step::needs);
    // a growing partition needs the free space behind it
    view.declared().stream()
        .filter(each -> new PartitionGrowth(view, context).target(each).isPresent())
        .forEach(each -> step.needs(Condition.grown(each.name(), view.node())));
    return step.check(commands.isMade(layer))
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .provides(Condition.ready(layer.name(), view.node()))
        .build();
  }

  /** Deletes the layer's partition, if it exists. */
  Optional<Step> delete(Partition layer) {
    if (view.shared().isPresent()) {
      return new SharedDiskPlanner(view, view.shared().get(), context).delete(layer);
    }
    if (view.partition(layer).isEmpty() || view.disk().isEmpty()) {
      return Optional.empty();
    }
    DiskCommands commands = new DiskCommands(view.path());
    Set<Condition> above = new HashSet<>();
    context
        .cluster()
        .above(layer)
        .forEach(upper -> above.add(Condition.gone(upper.name(), view.node())));
    return Optional.of(
        Step.layer(layer.name(), "delete", view.node())
            .says(
                "Delete partition " + layer.name() + " on " + view.path(),
                "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(commands.isDisk(view.disk().get().size()))
            .guard(
                commands.isMade(
                    new Partition(
                        layer.name(), layer.over(), layer.declaredNodes(), Optional.empty())))
            .guard(DiskCommands.isIdle(layer))
            .runs(commands.delete(layer), Command.SETTLE)
            .check(DiskCommands.isGone(layer))
            .needs(above)
            .provides(Condition.gone(layer.name(), view.node()))
            .build());
  }
}
