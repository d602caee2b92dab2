package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UnfinishedUpgradeTest {
  @Test
  void degradesAClusterWithManualFailoverAndRefusesAMove() throws IOException {
    Context healthy = PlanCasesTest.context(Path.of("src/test/resources/cases/plan/erp/applied"));
    Context context =
        AlteredCase.withReply(
            healthy, "node2", "node:candidates", out -> "release unfinished\n" + out);
    Layer resource = context.cluster().layer(new LayerName("r0"));

    assertThat(Verdict.of(Status.of(context)).text())
        .contains("degraded", "unfinished release upgrade");
    assertThat(Move.plan(context, resource, new NodeName("node2"), Move.Mode.LIVE))
        .isInstanceOfSatisfying(
            Refusal.class, refusal -> assertThat(refusal.why()).startsWith("NODE-23"));
  }
}
