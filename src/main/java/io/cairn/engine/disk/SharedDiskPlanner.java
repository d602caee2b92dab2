package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Partition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The planner for a disk that has a partition with {@code existing: true}. */
record SharedDiskPlanner(DiskView view, PartitionTable table, Context context) {
  List<Step> steps() {
    PartitionGrowth growth = new PartitionGrowth(view, context);
    List<Step> steps = new ArrayList<>(growth.steps());
    // a growing partition needs the free space behind it, and new ones are added in file order
    List<Condition> before = new ArrayList<>();
    view.declared().forEach(layer -> before.add(Condition.grown(layer.name(), view.node())));
    for (Partition layer : view.missing()) {
      steps.add(create(layer).needs(before).build());
      before.add(Condition.ready(layer.name(), view.node()));
    }
    return steps;
  }

  private Step.Builder step(Partition layer, String verb) {
    return Step.layer(layer.name(), verb, view.node())
        .effect(Effect.DESTRUCTIVE)
        .guard(new DiskCommands(view.path()).isDisk(view.disk().orElseThrow().size()))
        .guard(commands().hasForeignEntries(table))
        .check(commands().hasForeignEntries(table));
  }

  private SharedDiskCommands commands() {
    return new SharedDiskCommands(view.path());
  }

  private Step.Builder create(Partition layer) {
    return step(layer, "create")
        .says(
            "Create partition %s (%s) behind the last partition of %s"
                .formatted(
                    layer.name(),
                    layer.size().map(Object::toString).orElse("all remaining space"),
                    view.path()),
            table.own(layer).isPresent()
                ? "its creation was interrupted"
                : "the partition does not exist")
        .runs(commands().append(layer))
        .check(new DiskCommands(view.path()).isMade(layer))
        .needs(NodeCondition.PACKAGES.on(view.node()))
        .provides(Condition.ready(layer.name(), view.node()));
  }

  /** Deletes the layer's partition, if Cairn created it. */
  Optional<Step> delete(Partition layer) {
    return table.own(layer).filter(_ -> view.disk().isPresent()).map(entry -> delete(layer, entry));
  }

  private Step delete(Partition layer, PartitionTable.Entry entry) {
    Step.Builder step =
        step(layer, "delete")
            .says(
                "Delete partition " + layer.name() + " on " + view.path(),
                "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .guard(commands().isOwn(entry));
    if (view.partition(layer).isPresent()) {
      step.guard(DiskCommands.isIdle(layer));
    }
    context
        .cluster()
        .above(layer)
        .forEach(upper -> step.needs(Condition.gone(upper.name(), view.node())));
    return step.runs(commands().delete(entry))
        .check(DiskCommands.isGone(layer))
        .provides(Condition.gone(layer.name(), view.node()))
        .build();
  }
}
