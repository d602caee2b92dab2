package io.cairn.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.port.UserException;
import io.cairn.cli.terminal.TerminalFrontend;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With nobody to ask, as in a script. */
class ApprovalTest {
  private static Plan plan(Effect effect) {
    return Plan.of(
        List.of(
            Step.layer(new LayerName("data"), "restore", new NodeName("left"))
                .says("Go back", "it was asked for")
                .mark(PlanSymbol.CHANGE)
                .effect(effect)
                .guard(Guard.that("it is ours", "true"))
                .runs(Command.script("true"))
                .build()));
  }

  private static void obtain(Approval approval, Effect effect) {
    approval.obtain(plan(effect), () -> {}, TerminalFrontend.of(false).approver());
  }

  @Test
  void theNameStandsForTheLossAndYesDoesNot() {
    assertThatThrownBy(
            () -> obtain(new Approval.Named("data", true, List.of()), Effect.DESTRUCTIVE))
        .hasMessage("this loses data: name it with --destroy data. Nothing was changed.");
    assertThatThrownBy(
            () -> obtain(new Approval.Named("data", true, List.of("other")), Effect.DESTRUCTIVE))
        .isInstanceOf(UserException.class);
    assertThatCode(
            () -> obtain(new Approval.Named("data", false, List.of("data")), Effect.DESTRUCTIVE))
        .doesNotThrowAnyException();
  }

  @Test
  void yesIsEnoughWhereNothingIsLost() {
    assertThatCode(() -> obtain(new Approval.Named("data", true, List.of()), Effect.DISRUPTIVE))
        .doesNotThrowAnyException();
    assertThatThrownBy(
            () -> obtain(new Approval.Named("data", false, List.of()), Effect.DISRUPTIVE))
        .hasMessage("No terminal to confirm on. Use --yes.");
  }

  @Test
  void aNameGivenForNothingIsNoYes() {
    assertThatThrownBy(
            () -> obtain(new Approval.Named("data", false, List.of("data")), Effect.DISRUPTIVE))
        .isInstanceOf(UserException.class);
  }

  @Test
  void anInterruptionIsAskedForOnlyWhereSomebodyWaits() {
    Plan stops = plan(Effect.DISRUPTIVE);
    assertThat(Approval.ofInterruption(stops, false, true)).isEqualTo(new Approval.Asked(false));
    assertThat(Approval.ofInterruption(stops, true, true)).isEqualTo(new Approval.NotNeeded());
    // a script that has always moved without --yes
    assertThat(Approval.ofInterruption(stops, false, false)).isEqualTo(new Approval.NotNeeded());
    assertThat(Approval.ofInterruption(plan(Effect.SAFE), false, true))
        .isEqualTo(new Approval.NotNeeded());
  }
}
