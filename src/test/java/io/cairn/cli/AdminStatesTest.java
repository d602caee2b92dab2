package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.LayerControl;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import io.cairn.operate.Shutdown;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stopped and paused layers, in a recorded cluster whose service runs on db1. */
class AdminStatesTest {
  private static final Path HEALTHY = Path.of("src/test/resources/cases/plan/automatic/witness");
  private static final NodeName DB2 = new NodeName("db2");
  private static final String STOPPED = "other 1767614460 stopped 1767614400 root on desk";
  private static final String PAUSED_HERE = "same 1767614460 paused 1767614400 root on desk";
  private static final String PAUSED = "other 1767614460 paused 1767614400 root on desk";

  private final Path folder;

  AdminStatesTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void aStoppedServiceIsHealthyAndIsNotStartedByAPlanOrAMove() throws IOException {
    Context context = context(STOPPED, STOPPED, "inactive");
    assertThat(Verdict.of(Status.of(context)).isHealthy()).isTrue();
    assertThat(codes(context)).containsExactly("STATE-01");
    assertThat(Planner.plan(context).plan().steps()).isEmpty();
    assertThat(ids(((Move.Feasibility.Possible) move(context)).plan()))
        .contains("r0/promote@db2")
        .doesNotContain("db/start@db2");
  }

  @Test
  void aServiceThatRunsThoughStoppedIsNotHealthy() throws IOException {
    assertThat(Verdict.of(Status.of(context(STOPPED, STOPPED, "active"))).text())
        .endsWith(
            "degraded: db on db1: running, though stopped by root on desk, since 2026-01-05 12:00:00 UTC");
  }

  @Test
  void aStandbyThatWouldNotStartTheServiceIsNotHealthy() throws IOException {
    Context context = context("", STOPPED, "active");
    assertThat(Verdict.of(Status.of(context)).text())
        .endsWith("degraded: db on db2: standby, stopped on this node");
    assertThat(codes(context)).containsExactly("STATE-04");
    assertThat(move(context)).isInstanceOf(Refusal.class);
  }

  @Test
  void anEmptyMarkerCountsAsStopped() throws IOException {
    assertThat(codes(context("other 1767614460 ", STOPPED, "inactive")))
        .containsExactly("STATE-01");
  }

  @Test
  void aPausedServiceIsDegradedAndDoesNotMove() throws IOException {
    Context context = context(PAUSED_HERE, PAUSED, "inactive");
    assertThat(Verdict.of(Status.of(context)).text())
        .endsWith("degraded: db on db1: paused, by root on desk, since 2026-01-05 12:00:00 UTC");
    assertThat(Planner.plan(context).plan().steps()).isEmpty();
    assertThat(((Refusal) move(context)).why()).startsWith("STATE-05");
  }

  @Test
  void theStorageOfAPausedServiceMovesAfterAReboot() throws IOException {
    assertThat(move(context(PAUSED, PAUSED, "inactive")))
        .isInstanceOf(Move.Feasibility.Possible.class);
  }

  @Test
  void aPauseIsAWarningAfterADay() throws IOException {
    assertThat(codes(context("same 1767700800 paused 1767614400 root", PAUSED, "active")))
        .containsExactly("STATE-03");
  }

  @Test
  void resumeOfAReturnedStandbyDoesNotPauseTheActiveNode() throws IOException {
    Context context = context("", PAUSED, "active");
    LayerControl control = new LayerControl(context, service(context));
    assertThat(ids(control.startPaused("root").then(control.resume())))
        .containsExactly("db/start@db1", "db/clear-state@db2");
  }

  @Test
  void stopMarksTheStandbyFirst() throws IOException {
    Context context = PlanCasesTest.context(HEALTHY);
    LayerControl control = new LayerControl(context, service(context));
    assertThat(ids(control.markStopped("root").then(control.stop())))
        .containsExactly("db/set-state@db2", "db/set-state@db1", "db/stop@db1");
  }

  @Test
  void shutdownStopsPacemakerEverywhereBeforeAnyNode() throws IOException {
    assertThat(ids(new Shutdown(PlanCasesTest.context(HEALTHY)).plan()))
        .containsExactly(
            "pacemaker/stop@db2",
            "pacemaker/stop@db1",
            "node/stop-layers@db1",
            "node/stop-layers@db2",
            "node/power-off@db1",
            "node/power-off@db2");
  }

  private static Layer service(Context context) {
    return context.cluster().layer(new LayerName("db"));
  }

  private static Move.Feasibility move(Context context) {
    return Move.plan(context, service(context), DB2, Move.Mode.LIVE);
  }

  private static List<String> ids(Plan plan) {
    return plan.steps().stream().map(Step::id).toList();
  }

  private static List<String> codes(Context context) {
    return Status.of(context).findings().stream()
        .map(Finding::code)
        .filter(code -> code.startsWith("STATE-"))
        .toList();
  }

  private Context context(String onDb1, String onDb2, String unit) throws IOException {
    return PlanCasesTest.context(
        PlanCasesTest.copy(
            HEALTHY,
            folder,
            (name, text) ->
                switch (name) {
                  case "db1.txt" ->
                      marked(text, onDb1).replace("| unit active\n", "| unit " + unit + "\n");
                  case "db2.txt" -> marked(text, onDb2);
                  default -> text;
                }));
  }

  private static String marked(String recording, String marker) {
    return marker.isEmpty()
        ? recording
        : recording.replace(
            "= common:writers", "| admin-state db " + marker + "\n= common:writers");
  }
}
