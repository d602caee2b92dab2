package io.cairn.engine.luks;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that give all nodes of a layer its units and its sealed key. */
record KeyPlanner(List<LuksView> views) {
  static Condition prepared(LuksView view) {
    return LayerCondition.PREPARED.of(view.layer().name(), view.node());
  }

  private static Condition hasKey(LuksView view) {
    return LayerCondition.SECRETS_UPLOADED.of(view.layer().name(), view.node());
  }

  static Condition sealed(LuksView view) {
    return LayerCondition.SECRETS_RECORDED.of(view.layer().name(), view.node());
  }

  List<Step> steps() {
    LuksView origin =
        views.stream().filter(view -> view.facts().hasKey()).findFirst().orElseGet(views::getFirst);
    List<Step> steps = new ArrayList<>();
    if (origin.layerKeyId().isEmpty()) {
      steps.add(generate(origin));
    }
    for (LuksView view : views) {
      prepare(view).ifPresent(steps::add);
      if (view.facts().keyId().isEmpty() && !view.node().equals(origin.node())) {
        steps.add(carry(origin, view));
      }
      view.whySeal()
          .filter(_ -> !view.facts().waitsForKey())
          .ifPresent(why -> steps.add(seal(view, why)));
    }
    return steps;
  }

  private static Optional<Step> prepare(LuksView view) {
    NodeFacts facts = view.context().facts(view.node()).orElseThrow();
    List<Command> writes =
        LuksUnits.files(view).stream().filter(file -> !file.isIn(facts)).map(Command::put).toList();
    if (writes.isEmpty() && view.facts().isEnabled()) {
      return Optional.empty();
    }
    String key = LuksUnits.key(view.layer());
    return Optional.of(
        view.step("prepare")
            .says("Write the units that unlock " + view.layer().name(), "they are not as declared")
            .mark(view.facts().isEnabled() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(writes)
            .runs(
                UnitCommands.enable(key), UnitCommands.renew(key, LuksUnits.mapping(view.layer())))
            .needs(NodeCondition.PACKAGES.on(view.node()))
            .provides(prepared(view))
            .build());
  }

  private static Step generate(LuksView view) {
    return view.step("key")
        .says(
            "Generate the key; write down what 'cairn luks key " + view.layer().name() + "' shows",
            "no node has one")
        .runs(view.script().run("generate"))
        .needs(prepared(view))
        .provides(hasKey(view))
        .build();
  }

  private static Step carry(LuksView from, LuksView to) {
    return to.step("key")
        .says("Copy the key from " + from.node(), "this node has none")
        .carries(from.node(), LuksScript.readKey(to.layer()), to.script().run("first_key"))
        .needs(hasKey(from), prepared(to))
        .provides(hasKey(to))
        .build();
  }

  private static Step seal(LuksView view, String why) {
    Step.Builder step =
        view.step("seal")
            .says("Store the key for unlocking by " + view.method(), why)
            .mark(view.facts().isSealed() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(
                view.script().run("seal", view.method().split(" ", 2)), view.script().run("watch"))
            .needs(
                prepared(view),
                hasKey(view),
                NodeCondition.PACKAGES.on(view.node()),
                NodeCondition.NETWORK.on(view.node()))
            .provides(sealed(view));
    view.keyServer()
        .ifPresent(
            server ->
                step.needs(
                    server.serves(view.layer()),
                    NodeCondition.UNCONFIRMED_FIREWALL.on(server.node())));
    return step.build();
  }
}
