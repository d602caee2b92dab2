package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster is healthy only if it would fail over: a recorded one, with one line changed. */
class TakeoverReadinessTest {
  private static final Path HEALTHY = Path.of("src/test/resources/cases/plan/automatic/witness");
  private static final String DB2 = "(<node name=\"db2\" id=\"2\" online=\"true\" standby=\")false";

  private final Path folder;

  TakeoverReadinessTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @ParameterizedTest
  @CsvSource({
    "HA-17, false, (?m)^\\| decides$, '| decides\n| start-failed r0 postgresql.service does not run'",
    "HA-18, false, " + DB2 + ", $1true",
    "HA-19, false, name=\"stonith-watchdog-timeout\", name=\"other\"",
    "HA-20, false, (<resource id=\"cairn-r0\" .* managed=\")true, $1false",
    "SERVICE-02, false, (?m)^\\| unit active$, '| unit active\n| listens 127.0.0.1:5432\n| listens [::1]:5432'",
    "HA-24, false, (?m)^\\| decides$, '| decides\n| witness unconfirmed'",
    "HA-11, true, watchdog i6300ESB timer, watchdog Software Watchdog"
  })
  void isTold(String code, boolean isHealthy, String seen, String instead) throws IOException {
    Status status = Status.of(context(seen, instead));
    assertThat(status.findings()).extracting(Finding::code).contains(code);
    assertThat(Verdict.of(status).isHealthy()).isEqualTo(isHealthy);
  }

  @Test
  void nothingIsMovedToANodeInStandby() throws IOException {
    Context context = context(DB2, "$1true");
    assertThat(
            Move.plan(
                context,
                context.cluster().layer(new LayerName("r0")),
                new NodeName("db2"),
                Move.Mode.LIVE))
        .isEqualTo(
            new Refusal(
                "db2 is in standby: Pacemaker would stop the resource there.",
                "When the maintenance is finished: cairn maintain db2 --done"));
  }

  @Test
  void theTargetOfAMoveChecksItsMembershipAgain() throws IOException {
    Context context = PlanCasesTest.context(HEALTHY);
    Move.Feasibility.Possible move =
        (Move.Feasibility.Possible)
            Move.plan(
                context,
                context.cluster().layer(new LayerName("r0")),
                new NodeName("db2"),
                Move.Mode.LIVE);
    assertThat(move.plan().steps())
        .filteredOn(
            step ->
                step.guards().stream()
                    .anyMatch(guard -> guard.test().toShell().contains("crm_node --quorum")))
        .extracting(Step::id)
        .containsExactly("r0/promote@db2");
  }

  private Context context(String seen, String instead) throws IOException {
    return PlanCasesTest.context(
        PlanCasesTest.copy(HEALTHY, folder, (_, text) -> text.replaceAll(seen, instead)));
  }
}
