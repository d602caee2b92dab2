package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.protect.ProtectionEngine;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProtectTest {
  private static final String READ = "r0/read-source@db1";

  private static Context context(String name) throws IOException {
    return PlanCasesTest.context(PlanCasesTest.CASES.resolve("protect").resolve(name));
  }

  @Test
  void readsTheWholeDeviceBeforeAnyOtherStep() throws IOException {
    Context context = context("untouched");
    Plan plan = Planner.plan(context).plan();

    assertThat(plan.steps().getFirst().commands())
        .containsExactly(DrbdCommands.readWhole(new DevicePath("/dev/mapper/vg0-pg")));
    assertThat(plan.steps().stream().skip(1))
        .isNotEmpty()
        .allSatisfy(step -> assertThat(plan.after(step.id())).contains(READ));
    assertThat(context.obstacle(plan.steps())).isEmpty();
  }

  @Test
  void doesNotReadAgainWhileTheServicesAreStopped() throws IOException {
    assertThat(Planner.plan(context("interrupted")).plan().steps())
        .map(Step::id)
        .contains("protect/switch@db1")
        .doesNotContain(READ);
  }

  @Test
  void refusesAnEngineStepOnTheDataOfTheSource() throws IOException {
    Step step = Step.layer(new LayerName("r0"), "first-sync", new NodeName("db1")).build();

    assertThat(new ProtectionEngine().objections(List.of(step), context("untouched")))
        .map(Finding::code)
        .containsExactly("PROTECT-02");
  }
}
