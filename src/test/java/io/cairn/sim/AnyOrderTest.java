package io.cairn.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.UnmetNeeds;
import io.cairn.operate.Apply;
import io.cairn.operate.ClusterConnection;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.run.Runner;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Steps name all that they depend on: in every order that a plan allows they come to the same end,
 * as which of them a node does first depends on how long the others take. One order for each
 * example here; more with {@code -Dcairn.seeds=COUNT}, from {@code -Dcairn.seed=N} on.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class AnyOrderTest {
  @Test
  void resourcesOfAPair() {
    inAnyOrder(Example::world);
  }

  @Test
  void arraysCachesAndPools() {
    inAnyOrder(Example::storage);
  }

  @Test
  void aThirdCopy() {
    inAnyOrder(Example::trio);
  }

  private static void inAnyOrder(LongFunction<Scenario> example) {
    long first = Long.getLong("cairn.seed", 1);
    for (long seed = first; seed < first + Long.getLong("cairn.seeds", 1); seed++) {
      try (Scenario scenario = example.apply(seed)) {
        Random random = new Random(seed);
        scenario.run("apply in another order", site -> allOf(site, random));
        assertThat(scenario.apply())
            .as("seed %d", seed)
            .isInstanceOf(Apply.Outcome.NothingToDo.class);
        scenario.mustBeWhole();
      }
    }
  }

  private static String allOf(ClusterConnection site, Random random) {
    Context context = site.survey();
    Plan plan = Planner.plan(context).plan();
    assertThat(new UnmetNeeds(plan.steps(), context).all()).isEmpty();
    List<Step> waiting = new ArrayList<>(plan.steps());
    Set<String> done = new HashSet<>();
    while (!waiting.isEmpty()) {
      List<Step> ready =
          waiting.stream().filter(step -> done.containsAll(plan.after(step.id()))).toList();
      Step next = ready.get(random.nextInt(ready.size()));
      Runner.Report report = site.run(new Plan(List.of(next), Map.of()));
      assertThat(report.failures()).as("after %s", done).isEmpty();
      waiting.remove(next);
      done.add(next.id());
    }
    return done.size() + " steps";
  }
}
