package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class UnmetNeedsTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan");

  /** The kinds whose provider is planned only in a state that no case has recorded. */
  private static final Set<Enum<?>> PROVIDER_NOT_RECORDED =
      Set.of(
          ClusterCondition.BRICKS_AS_DECLARED,
          Condition.serverHasSecrets("any", new NodeName("any")).kind(),
          ClusterCondition.SETTLED,
          LayerCondition.CAN_RELEASE_BACKING,
          LayerCondition.EVENED,
          LayerCondition.FREED_OF_CACHES,
          LayerCondition.JOINED,
          LayerCondition.MIRROR_EXTENDED,
          LayerCondition.OLD_CACHE_DETACHED,
          LayerCondition.REBUILT,
          LayerCondition.RESHAPED,
          LayerCondition.SNAPSHOT_SCHEDULE_ENDED,
          NodeCondition.FENCE_PASSWORDS,
          NodeCondition.OBSOLETE_EXPORT_SERVERS_GONE,
          NodeCondition.UNCONFIRMED_FIREWALL);

  /** This also covers the needs that only order steps, which no survey can contradict. */
  @Test
  void everyNeededKindIsProvidedInSomeCase() throws IOException {
    Set<Enum<?>> needed = new HashSet<>();
    Set<Enum<?>> provided =
        new HashSet<>(Set.of(NodeCondition.NEW_CONNECTION, ClusterCondition.NOT_MONITORED));
    for (Path name : PlanCasesTest.cases()) {
      for (Step step : Planner.plan(PlanCasesTest.context(CASES.resolve(name))).plan().steps()) {
        step.needs().forEach(need -> needed.add(need.kind()));
        step.provides().forEach(condition -> provided.add(condition.kind()));
      }
    }
    needed.removeAll(provided);
    assertThat(needed).containsExactlyInAnyOrderElementsOf(PROVIDER_NOT_RECORDED);
  }

  @ParameterizedTest
  @CsvSource({
    "single/fresh, data-part ready on node1",
    "erp/fresh, metadata of r0 on node2",
    "erp/fresh, r0 up on node2",
    "erp/fresh, store1 active on node1",
    "erp/secondary-on-both, r0 active on node1",
    "automatic/new, packages set on db1",
    "renamed/interrupted, www stopped on left"
  })
  void findsAForgottenProvider(String name, String condition) throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve(name));
    List<Step> steps =
        Planner.plan(context).plan().steps().stream()
            .map(step -> forgetting(condition, step))
            .toList();

    assertThat(new UnmetNeeds(steps, context).all())
        .anyMatch(unmet -> unmet.endsWith(" needs " + condition));
  }

  private static Step forgetting(String condition, Step step) {
    return new Step(
        step.id(),
        step.subject(),
        step.role(),
        step.node(),
        step.mark(),
        step.effect(),
        step.intent(),
        step.why(),
        step.diff(),
        step.guards(),
        step.action(),
        step.checks(),
        step.needs(),
        step.provides().stream()
            .filter(each -> !each.toString().equals(condition))
            .collect(Collectors.toSet()));
  }
}
