package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Destroy;
import io.cairn.operate.Snapshots;
import io.cairn.plan.Planner;
import io.cairn.view.plan.PlanText;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** After one restore, LVM knows no origin of the other thin snapshots. */
final class RepeatedRestoreTest {
  private static Context seen(String from, String to) {
    return SnapshotsTest.with(
        SnapshotsTest.recorded("vps/with-snapshots"),
        new NodeName("livenode1"),
        LvmFacts.LVS_PROBE,
        report -> report.replaceAll(from, to));
  }

  private static Snapshots.Answer restore(Context context) {
    return new Snapshots(context)
        .restore(context.cluster().layer(new LayerName("shopdata")), new SnapshotName("s2"));
  }

  @Test
  void theVolumeIsRemovedOnlyAfterBothItsStatesAreKept() {
    Context context = seen("\"origin\":\"shopdisk\"", "\"origin\":\"\"");

    assertThat(
            PlanText.withCommands(
                SnapshotsTest.possible(restore(context)).plan(),
                context.cluster(),
                PlanCasesTest.SCREEN))
        .containsSubsequence(
            "--name shopdisk.before-restore-",
            "--name shopdisk+restored --addtag=cairn:vps -- DRBDVG2/shopdisk.s2",
            "lvremove --yes -- DRBDVG2/shopdisk\n",
            "lvrename -- DRBDVG2 shopdisk+restored shopdisk")
        .doesNotContain("--merge");
  }

  @Test
  void aThickSnapshotIsNotRemovedWithItsOrigin() {
    assertThat(restore(seen("shopdisk.s1(.*?segtype...)thin", "mine$1linear")))
        .asString()
        .contains("thick snapshots of shopdisk on livenode1: mine.");
  }

  @Test
  void destroyRemovesALeftoverCopy() {
    Context seen = seen("shopdisk.s1", "shopdisk+restored");
    Set<LayerName> volume =
        Set.of(new LayerName("shop"), new LayerName("shopdata"), new LayerName("shopdisk"));
    Context context = new Context(seen.cluster(), seen.observed(), seen.engines(), volume);

    assertThat(
            ((Destroy.Feasibility.Possible) Destroy.plan(context, volume, volume)).plan().steps())
        .flatExtracting(Step::commands)
        .contains(LvmCommands.removeVolume(new LayerName("DRBDVG2"), "shopdisk+restored"));
  }

  @Test
  void anInterruptedReplacementIsAnErrorAndNoMissingVolume() {
    Context context = seen("\"lv_name\":\"shopdisk\"", "\"lv_name\":\"shopdisk+restored\"");

    assertThat(Planner.findings(context))
        .filteredOn(finding -> finding.severity() == Finding.Severity.ERROR)
        .extracting(Finding::code)
        .contains("LVM-55");
    assertThat(restore(context)).asString().contains("under a temporary name");
  }
}
