package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Drbd;
import io.cairn.shell.Script;
import java.util.Optional;

/**
 * The removal of a destroyed DRBD resource from the CIB, so that Pacemaker does not try to start
 * it.
 */
public final class CibRemoval {
  private CibRemoval() {}

  /** Runs after the resource is gone from its nodes; empty if no running Pacemaker has it. */
  public static Optional<Step> of(Drbd resource, Context context) {
    return PacemakerOperations.running(context).stream()
        .filter(
            node ->
                PacemakerOperations.seen(node, context)
                    .flatMap(PacemakerFacts::configuration)
                    .filter(cib -> cib.ours().containsKey(Cib.id(resource)))
                    .isPresent())
        .findFirst()
        .map(
            node ->
                Step.layer(resource.name(), "unmanage", node)
                    .says(
                        "Remove the resource and its constraints from Pacemaker",
                        "the resource is destroyed")
                    .mark(PlanSymbol.DESTROY)
                    .effect(Effect.DISRUPTIVE)
                    .runs(Command.script(script(resource)))
                    .build());
  }

  private static String script(Drbd resource) {
    return Script.resource(CibRemoval.class, "cib-removal.sh")
        .withoutFinalNewline()
        .withShell("id", Cib.id(resource))
        .withShell("awaitIdle", FencePeer.AWAIT_IDLE)
        .with(
            "constraints",
            "//constraints/*[(@rsc|@with-rsc|@first|@then)=\"%s\"]".formatted(Cib.placed(resource)))
        .with("resource", "//resources/*[@id=\"%s\"]".formatted(Cib.placed(resource)))
        .text();
  }
}
