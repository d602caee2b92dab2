package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Luks;
import io.cairn.graph.name.DevicePath;
import java.util.ArrayList;
import java.util.List;

/** The removal of an encrypted layer from a node. No key is deleted before all headers are. */
record LuksRemoval(LuksView view) {
  List<Step> steps() {
    Context context = view.context();
    List<Step> steps = new ArrayList<>();
    if (context
        .facts(view.node())
        .orElseThrow()
        .file(Units.path(LuksUnits.mapping(view.layer())))
        .isMissing()) {
      return steps;
    }
    LuksPlanner planner = new LuksPlanner(view.layer(), view.node(), context);
    if (view.facts().isMapped() || view.facts().isStarted()) {
      steps.add(planner.close());
    }
    List<Step> reveal = reveal();
    steps.addAll(reveal);
    if (!reveal.isEmpty()
        || (view.facts().isSealed() && view.facts().headerId().equals(view.facts().keyId()))) {
      steps.add(erase().needs(planner.belowActive()).build());
    }
    steps.add(remove());
    return steps;
  }

  /** Starts the layers below, if they hide the header and are not destroyed themselves. */
  private List<Step> reveal() {
    Context context = view.context();
    boolean isHidden =
        view.facts().header() == LuksFacts.Header.UNREADABLE
            && view.isWanted()
            && view.facts().isSealed();
    return context.cluster().lowerLayers(view.layer()).stream()
        .filter(lower -> isHidden && view.moves() && !context.mayDestroy(lower))
        .flatMap(lower -> context.start(lower, view.node()).stream())
        .toList();
  }

  private Step.Builder erase() {
    DevicePath backing = view.script().backing();
    Step.Builder step =
        view.step("wipe")
            .says("Erase the LUKS header of " + backing, "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE);
    view.identity().forEach(step::guard);
    return step.guard(view.script().isBlankOrOurs())
        .runs(view.script().run("erase"), Command.SETTLE)
        .check(BlankDevice.isBlank(backing))
        .needs(Condition.stopped(view.layer().name(), view.node()))
        .provides(LayerCondition.WIPED.of(view.layer().name(), view.node()));
  }

  private boolean isOutOfReach() {
    LuksFacts.Header header = view.facts().header();
    return !view.moves()
        && (header == LuksFacts.Header.ABSENT || header == LuksFacts.Header.UNREADABLE);
  }

  private Step remove() {
    Luks layer = view.layer();
    String key = LuksUnits.key(layer);
    return view.step("remove")
        .says(
            "Remove the key and the units of " + layer.name(),
            isOutOfReach()
                ? "the device cannot be read, so its header is NOT erased: the recovery passphrase still opens it"
                : "selected for destruction")
        .mark(PlanSymbol.DESTROY)
        .runs(
            Command.script(
                "[ ! -e %s ] || systemctl disable --quiet --now -- %s"
                    .formatted(Units.path(key), key)),
            view.script().run("forget"),
            Command.exec(
                "rm", "--force", "--", Units.path(key), Units.path(LuksUnits.mapping(layer))),
            UnitCommands.RELOAD)
        .needs(
            view.context().cluster().nodesOf(layer).stream()
                .map(node -> LayerCondition.WIPED.of(layer.name(), node))
                .toList())
        .needs(Condition.stopped(layer.name(), view.node()))
        .provides(Condition.gone(layer.name(), view.node()))
        .build();
  }
}
