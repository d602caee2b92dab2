package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Finding;
import io.cairn.plan.Planner;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that has just booted runs Pacemaker before it and its board can be counted on. */
class MembershipTest {
  private static final Path DONE = Path.of("src/test/resources/cases/plan/automatic/witness");

  @ParameterizedTest
  @CsvSource({
    "online=\"true\" standby=\"false\", pending=\"false\", true",
    "online=\"false\" standby=\"false\", pending=\"false\", false",
    // as crm_mon 2.1.5 shows it for some seconds after a boot
    "online=\"true\" standby=\"true\", pending=\"true\", false",
  })
  void isHealthyOnlyWhereTheNodesHearEachOther(
      String seen, String joining, boolean isHealthy, @TempDir Path folder) throws IOException {
    Verdict verdict =
        verdict(
            folder,
            "(<node name=\"db2\" id=\"2\" )online=\"true\" standby=\"false\"(.* )pending=\"false\"",
            "$1" + seen + "$2" + joining);
    assertThat(verdict.isHealthy()).isEqualTo(isHealthy);
  }

  @ParameterizedTest
  @CsvSource({"Started, true", "Starting, false", "Stopped, false"})
  void isHealthyOnlyWhereBoardsHaveAnswered(String role, boolean isHealthy, @TempDir Path folder)
      throws IOException {
    Verdict verdict =
        verdict(folder, "(<resource id=\"cairn-board-db1\" .*role=\")Started", "$1" + role);
    assertThat(verdict.isHealthy()).isEqualTo(isHealthy);
  }

  @Test
  void anEqualCopyThatMayNotTakeOverIsNamed(@TempDir Path folder) throws IOException {
    Context context =
        context(
            folder,
            "(<node id=\"2\" uname=\"db2\")/>",
            "$1><instance_attributes><nvpair name=\"cairn-behind-r0\" value=\"yes\"/></instance_attributes></node>");
    assertThat(Verdict.of(Status.of(context)).isHealthy()).isFalse();
    assertThat(Planner.plan(context).findings()).extracting(Finding::code).containsExactly("HA-07");
  }

  @ParameterizedTest
  @CsvSource({"UpToDate, true", "Diskless, false", "Inconsistent, false", "Outdated, false"})
  void offersToDeleteABanOnlyForReplicasInSync(String disk, boolean isOffered, @TempDir Path folder)
      throws IOException {
    Path altered =
        PlanCasesTest.copy(
            DONE,
            folder,
            (_, text) ->
                text.replace(
                        "uname=\"db2\"/>",
                        "uname=\"db2\"><instance_attributes><nvpair name=\"cairn-behind-r0\" value=\"yes\"/></instance_attributes></node>")
                    .replace(
                        "Secondary/Primary ds:UpToDate/UpToDate C",
                        "Secondary/Primary ds:" + disk + "/UpToDate C")
                    .replace(
                        "Primary/Secondary ds:UpToDate/UpToDate C",
                        "Primary/Secondary ds:UpToDate/" + disk + " C"));

    assertThat(Status.of(PlanCasesTest.context(altered)).findings())
        .filteredOn(finding -> finding.code().equals("HA-07"))
        .extracting(finding -> finding.correction().contains("--delete"))
        .containsExactly(isOffered);
  }

  @Test
  void nodesKeepTheirPlaces(@TempDir Path folder) throws IOException {
    Planner.Result planned =
        Planner.plan(
            context(folder, "(?m)^(  db1:\n(?:    .*\n)+)(  db2:\n(?:    .*\n)+)", "$2$1"));
    assertThat(planned.isRefused()).isTrue();
    assertThat(planned.findings()).extracting(Finding::code).containsExactly("HA-08");
  }

  private static Verdict verdict(Path folder, String seen, String instead) throws IOException {
    return Verdict.of(Status.of(context(folder, seen, instead)));
  }

  private static Context context(Path folder, String seen, String instead) throws IOException {
    return PlanCasesTest.context(
        PlanCasesTest.copy(DONE, folder, (_, text) -> text.replaceAll(seen, instead)));
  }
}
