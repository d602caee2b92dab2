package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.handover.ReleasePlanner;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.view.FindingText;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hand-over of the recorded pair, with one change in its file or in the nodes' replies. */
class HandOverTest {
  private static final Path CASES = Path.of("src/test/resources/cases/plan/adopt");

  private final Path folder;

  HandOverTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private Context with(String name, String from, String to) throws IOException {
    return PlanCasesTest.context(
        PlanCasesTest.copy(CASES.resolve(name), folder, (_, text) -> text.replace(from, to)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cs:Connected                 | cs:StandAlone                     | not Connected and UpToDate
          type="IPaddr2"               | type="Route"                      | no layer of the file describes
          name="socketdir"             | name="start_opt"                  | with other data or settings
          name="notify" value="***"    | name="target-role" value="Stopped" | target-role=Stopped
          wiki manual                  | wiki auto                         | autostart, with its data on DRBD
          container wiki manual        | VM wiki manual                    | an undeclared guest
          "target": "/srv/home"        | "target": "/srv/other"            | an undeclared mount
          """)
  void isRefused(String from, String to, String reason) throws IOException {
    Planner.Result result = Planner.plan(with("hand-built", from, to));

    assertThat(result.isRefused()).isTrue();
    assertThat(FindingText.of(result.findings(), PlanCasesTest.SCREEN)).contains(reason);
  }

  @Test
  void aVolumeGroupWithOtherVolumesIsRefused() throws IOException {
    Planner.Result result =
        Planner.plan(
            with(
                "hand-built",
                "\"vg_name\":\"system\", \"lv_name\":\"logs\"",
                "\"vg_name\":\"vg0\", \"lv_name\":\"logs\""));

    assertThat(result.isRefused()).isTrue();
    assertThat(FindingText.of(result.findings(), PlanCasesTest.SCREEN))
        .contains("the undeclared logical volume logs");
  }

  @Test
  void anInterruptedHandOverIsReleased() throws IOException {
    Context context = PlanCasesTest.context(CASES.resolve("interrupted"));

    assertThat(new ReleasePlanner(context).obstacle()).isEmpty();
    assertThat(context.obstacle(new ReleasePlanner(context).steps())).isEmpty();
  }

  @Test
  void stepsThatCanFailOrTakeHoursPrecedeTheFirstChange() throws IOException {
    Path copy =
        PlanCasesTest.copy(
            CASES.resolve("hand-built"),
            folder,
            (_, text) ->
                text.replace("psmisc", "absent").replace("| initrd ", "| no lists\n| initrd "));
    Plan plan = Planner.plan(PlanCasesTest.context(copy)).plan();

    assertThat(plan.steps().stream().map(Step::id).takeWhile(id -> !id.startsWith("hand-over/")))
        .contains(
            "packages/install@alice",
            "hdd/bitmap@bob",
            "pacemaker/ask-boards@alice",
            "pacemaker/ask-boards@bob");
  }

  @Test
  void aClusterWithAnotherFloatingIpIsNotReleased() throws IOException {
    Context context = with("interrupted", "address: 10.1.0.30/24", "address: 10.1.0.31/24");

    assertThat(new ReleasePlanner(context).obstacle())
        .get()
        .asString()
        .contains("ip with 10.1.0.30");
  }
}
