package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Below;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that create, open, close and grow an encrypted device on one node. */
record LuksPlanner(Luks layer, NodeName node, Context context) {
  private static final Size LEAST_GAIN = Size.mebibytes(1);

  List<Step> steps(LuksView view) {
    LuksFacts facts = view.facts();
    List<Step> steps = new ArrayList<>();
    if (!facts.isMapped() && facts.header() != LuksFacts.Header.LUKS) {
      steps.add(create(view));
    } else if (!facts.isMapped() || !facts.isStarted()) {
      steps.add(open());
    }
    grown().ifPresent(size -> steps.add(grow(size)));
    return steps;
  }

  private LuksScript script() {
    return LuksScript.of(layer, node, context);
  }

  private String device() {
    return context.device(layer, node).text();
  }

  /** One step, since a local device that is left locked stops the next plan (LUKS-01). */
  private Step create(LuksView view) {
    boolean isBlank = view.facts().header() == LuksFacts.Header.BLANK;
    Step.Builder step =
        view.step("create")
            .says(
                "Encrypt "
                    + script().backing()
                    + (isBlank ? "" : " if it is blank")
                    + ", and unlock it",
                isBlank ? "the device is blank" : "no complete LUKS header can be read yet")
            .effect(Effect.DESTRUCTIVE);
    view.identity().forEach(step::guard);
    LuksView.all(layer, context).forEach(each -> step.needs(KeyPlanner.sealed(each)));
    // that unit would start the layers above before they are created
    return opening(
        step.guard(script().isBlankOrOurs())
            .runs(
                Command.exec("systemctl", "stop", "--", LuksUnits.key(layer)),
                script().run("format")));
  }

  Step open() {
    return opening(
        Step.layer(layer.name(), "open", node)
            .says("Unlock " + layer.name(), "it is not started")
            .guard(script().isOurs()));
  }

  // the unit is still active if the mapping of a replaced disk was closed
  private Step opening(Step.Builder step) {
    return step.runs(
            Command.exec("systemctl", "start", "--", LuksUnits.mapping(layer)),
            script().run("open"))
        .check(Guard.that(device() + " exists", "[ -b " + device() + " ]"))
        .needs(belowActive())
        .needs(NodeCondition.PACKAGES.on(node), LayerCondition.PREPARED.of(layer.name(), node))
        .provides(Condition.ready(layer.name(), node), Condition.active(layer.name(), node))
        .build();
  }

  List<Condition> belowActive() {
    return context.cluster().below(layer, node) instanceof Below.OnLayer(var lower)
        ? List.of(Condition.ready(lower, node), Condition.active(lower, node))
        : List.of();
  }

  Step close() {
    return Step.layer(layer.name(), "close", node)
        .says("Lock " + layer.name(), "it is unlocked")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.exec("systemctl", "stop", "--", LuksUnits.mapping(layer)),
            script().run("close"))
        .check(
            Guard.that(layer.name() + " is locked", "[ ! -b /dev/mapper/" + layer.mapping() + " ]"))
        .needs(
            context.above(layer, node).stream()
                .map(upper -> Condition.stopped(upper.name(), node))
                .toList())
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  /** The size of the open device. */
  Optional<Size> current() {
    return context
        .facts(node)
        .flatMap(facts -> facts.blocks().at(context.device(layer, node)))
        .map(BlockDevices.Device::size);
  }

  /** The space that the backing device offers once it has its declared size. */
  Optional<Size> available() {
    return context.sizeGrown(context.cluster().below(layer, node), node).map(Luks::usable);
  }

  /** The future size of the open device; empty if it does not grow. */
  Optional<Size> grown() {
    return current()
        .flatMap(
            now -> available().filter(then -> then.bytes() - now.bytes() >= LEAST_GAIN.bytes()));
  }

  private Step grow(Size size) {
    return Step.layer(layer.name(), "grow", node)
        .says(
            "Extend " + layer.name() + " to " + size, script().backing() + " is or will be larger")
        .mark(PlanSymbol.CHANGE)
        .guard(script().isOurs())
        .runs(context.beforeItGrows(layer, node))
        .runs(script().run("grow"), Command.SETTLE)
        .check(
            Guard.that(
                layer.name() + " fills its device",
                "[ $(($(blockdev --getsize64 %s) - $(blockdev --getsize64 %s))) = %d ]"
                    .formatted(
                        Shell.quote(script().backing().text()), device(), Luks.HEADER.bytes())))
        .needs(context.belowGrown(layer, node))
        .needs(context.abovePrepared(layer, node))
        .needs(Condition.active(layer.name(), node), LayerCondition.PREPARED.of(layer.name(), node))
        .provides(Condition.grown(layer.name(), node))
        .build();
  }
}
