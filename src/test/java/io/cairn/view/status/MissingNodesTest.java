package io.cairn.view.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.cli.PlanCasesTest;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.fact.Observed;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of recorded clusters, of which some nodes have not answered. */
class MissingNodesTest {
  private static final NodeName ACTIVE = new NodeName("db1");
  private static final NodeName STANDBY = new NodeName("db2");

  private static Status without(Set<NodeName> missing, Set<NodeName> slow) throws IOException {
    return without("automatic/witness", missing, slow);
  }

  private static Status without(String name, Set<NodeName> missing, Set<NodeName> slow)
      throws IOException {
    Context whole = PlanCasesTest.context(Path.of("src/test/resources/cases/plan", name));
    var nodes = new LinkedHashMap<>(whole.observed().nodes());
    missing.forEach(node -> nodes.put(node, new NodeSurvey.Unreachable("late")));
    return Status.of(Context.of(whole.cluster(), new Observed(nodes, slow), whole.engines()));
  }

  @Test
  void aMissingStandbyOnlyDegrades() throws IOException {
    assertThat(Verdict.of(without(Set.of(STANDBY), Set.of())).health()).isEqualTo(Health.DEGRADED);
  }

  @Test
  void aPrimaryThatStillReplicatesLeavesTheServiceUnknown() throws IOException {
    assertThat(Verdict.of(without(Set.of(ACTIVE), Set.of())).text())
        .startsWith("ha: unknown: no node is known to run db; db1 does not answer");
  }

  @Test
  void slowNodesAreNotCalledUnreachable() throws IOException {
    Status status = without(Set.of(ACTIVE, STANDBY), Set.of(ACTIVE, STANDBY));
    assertThat(Verdict.of(status).text())
        .startsWith("ha: unknown: no node is known to run db; db1 is slow");
    assertThat(status.findings())
        .extracting(Finding::code)
        .contains("NODE-21")
        .doesNotContain("NODE-01");
  }

  @Test
  void aSlowNodeThatWasWaitedForIsHealthy() throws IOException {
    Status status = without(Set.of(), Set.of(ACTIVE));
    assertThat(Verdict.of(status).isHealthy()).isTrue();
    assertThat(StatusJson.line(status, Instant.EPOCH)).containsOnlyOnce("\"slow\":true");
  }

  @ParameterizedTest
  @CsvSource({
    "trio/applied, near1, UNKNOWN",
    "trio/applied, far, DEGRADED",
    "files/holder-off, alpha, FAILED"
  })
  void onlyALostPrimaryIsAFailure(String name, String node, Health health) throws IOException {
    assertThat(Verdict.of(without(name, Set.of(new NodeName(node)), Set.of())).health())
        .isEqualTo(health);
  }

  @Test
  void aClusterThatIsNotBuiltHasLostNothing() throws IOException {
    assertThat(UnlocatedLayers.of(without("trio/fresh", Set.of(new NodeName("near1")), Set.of())))
        .isEmpty();
  }
}
