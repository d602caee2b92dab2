package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Apply;
import io.cairn.operate.Destroy;
import io.cairn.operate.Move;
import io.cairn.operate.NodeReplacement;
import io.cairn.operate.Refusal;
import io.cairn.plan.Planner;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The example cluster, simulated: applied, moved, taken over, destroyed, without trouble. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class SimulatedClusterTest {
  @Test
  void appliesTheExampleAndThenHasNothingToDo() {
    try (Scenario scenario = Example.world(1)) {
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);
      scenario.mustBeWhole();
    }
  }

  @Test
  void movesAndComesBackAfterAllPowerWasLost() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      assertThat(scenario.move("r0", "node2")).isInstanceOf(Move.Outcome.Moved.class);
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);
      assertThat(scenario.move("store1", "node1")).isInstanceOf(Move.Outcome.Moved.class);
      scenario.world().servers().forEach(scenario.world()::losePower);
      scenario.mustSettle();
      scenario.mustBeWhole();
    }
  }

  @Test
  void takesOverFromADeadNodeAndTakesItBack() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      assertThat(scenario.failover("r0", "node2"))
          .as("the other node answers")
          .isInstanceOf(Refusal.class);
      scenario.world().switchOff(scenario.world().server("node1"));
      scenario.mustComplete(scenario.failover("store1", "node2"));
      scenario.world().mend();
      scenario.mustComplete(scenario.rejoin("node1"));
      assertThat(scenario.primary("r0")).contains("node2");
      scenario.mustSettle();
      assertThat(scenario.primary("r0")).as("roles stay").contains("node2");
      scenario.mustBeWhole();
    }
  }

  @Test
  void startsWithoutTheDeadNodeOnlyAsLongAsThatLacksWhatWasWritten() {
    try (Scenario scenario = Example.world(1)) {
      World world = scenario.world();
      scenario.apply();
      world.switchOff(world.server("node1"));
      scenario.mustComplete(scenario.failover("r0", "node2"));
      world.losePower(world.server("node2"));
      world.switchOn(world.server("node2"));
      scenario.letTimePass();
      assertThat(scenario.primary("r0")).as("by the word that node1 is dead").contains("node2");

      // node1 has everything again, and nobody took the word back: now it takes over in its turn
      world.switchOn(world.server("node1"));
      scenario.letTimePass();
      world.switchOff(world.server("node2"));
      scenario.mustComplete(scenario.failover("r0", "node1"));
      world.part();
      world.switchOn(world.server("node2"));
      scenario.letTimePass();
      scenario.mustSettle();
      scenario.mustBeWhole();
      assertThat(scenario.primary("r0")).contains("node1");
    }
  }

  @Test
  void buildsAReplacedNodeFromTheOther() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      scenario.world().switchOff(scenario.world().server("node1"));
      scenario.mustComplete(scenario.failover("store1", "node2"));
      scenario.world().replace(scenario.world().server("node1"));
      saysWhatComesFromWhere(scenario.survey());
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);
      assertThat(scenario.primary("r0")).as("roles stay").contains("node2");
      scenario.mustBeWhole();
      scenario.world().switchOff(scenario.world().server("node2"));
      scenario.mustComplete(scenario.failover("store1", "node1"));
      scenario.mustBeWhole();
    }
  }

  private static void saysWhatComesFromWhere(Context context) {
    NodeName node1 = new NodeName("node1");
    NodeName node2 = new NodeName("node2");
    assertThat(NodeReplacement.plan(context, node1))
        .isInstanceOfSatisfying(
            NodeReplacement.Feasibility.Possible.class,
            possible -> {
              assertThat(possible.sources().values()).containsOnly(node2);
              assertThat(possible.lost()).isEmpty();
            });
    assertThat(NodeReplacement.plan(context, node2))
        .isInstanceOfSatisfying(
            Refusal.class, no -> assertThat(no.why()).startsWith("only node2 has the data of r0"));
  }

  @Test
  void takesNoNodeForNewThatHasItsCopies() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      assertThat(NodeReplacement.plan(scenario.survey(), new NodeName("node2")))
          .isInstanceOfSatisfying(
              Refusal.class, no -> assertThat(no.why()).startsWith("node2 is not a new server"));
    }
  }

  @Test
  void startsFromTheCopyThatIsLeftWhereTheHolderWasReplaced() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      scenario.world().replace(scenario.world().server("node1"));
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Refused.class);
      scenario.acceptLoss();
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.NothingToDo.class);
      scenario.mustBeWhole();
    }
  }

  @Test
  void destroysWhatWasNamedAndNothingElse() {
    try (Scenario scenario = Example.world(1)) {
      scenario.apply();
      scenario.giveUp("/dev/vdb");
      scenario.mustComplete(scenario.destroy("r0"));
      assertThat(scenario.destroy("r0"))
          .isInstanceOfSatisfying(
              Destroy.Feasibility.Possible.class,
              left -> assertThat(left.plan().steps()).extracting(Step::id).isEmpty());
      assertThat(scenario.apply()).as("built anew").isInstanceOf(Apply.Outcome.Applied.class);
      scenario.mustBeWhole();
    }
  }

  @Test
  void goesOnWithWhatComesIntoSightWhenAResourceIsUp() {
    try (Scenario scenario = Example.growthOutOfSight(1)) {
      List<List<String>> asked = new ArrayList<>();
      Apply.Approver approver =
          planned -> asked.add(planned.plan().steps().stream().map(Step::id).toList());
      assertThat(scenario.run("apply", site -> Apply.run(site, site.survey(), approver)))
          .isInstanceOfSatisfying(
              Apply.Outcome.Applied.class,
              applied ->
                  assertThat(applied.steps()).isEqualTo(asked.stream().mapToInt(List::size).sum()));
      assertThat(asked).hasSize(2);
      assertThat(asked.getFirst()).contains("r0/up@near1").doesNotContain("lv/grow@near1");
      assertThat(asked.getLast()).contains("lv/grow@near1");
      scenario.mustBeWhole();
    }
  }

  @Test
  void leavesWhatComesIntoSightWhereThatIsNotApproved() {
    try (Scenario scenario = Example.growthOutOfSight(1)) {
      Apply.Approver approver =
          new Apply.Approver() {
            @Override
            public boolean approves(Planner.Result planned) {
              return true;
            }

            @Override
            public boolean approvesMore(Planner.Result more) {
              return false;
            }
          };
      assertThat(scenario.run("apply", site -> Apply.run(site, site.survey(), approver)))
          .isInstanceOf(Apply.Outcome.MoreToDo.class);
      assertThat(scenario.apply()).isInstanceOf(Apply.Outcome.Applied.class);
      scenario.mustBeWhole();
    }
  }
}
