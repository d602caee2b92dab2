package io.cairn.cli;

import static io.cairn.cli.SnapshotsTest.ALL;
import static io.cairn.cli.SnapshotsTest.ids;
import static io.cairn.cli.SnapshotsTest.possible;
import static io.cairn.cli.SnapshotsTest.recorded;
import static io.cairn.cli.SnapshotsTest.refused;
import static io.cairn.cli.SnapshotsTest.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Snapshots;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Plan;
import io.cairn.view.plan.PlanText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The restore of all replicas of a resource, from what real nodes answered. */
class ReplicaRestoreTest {
  private final Context deep = recorded("vps/with-snapshots");

  private Layer layer(String name) {
    return deep.cluster().layer(new LayerName(name));
  }

  @Test
  void allCopiesGoBackTogetherAndTheRestIsApplied() {
    Answer.Possible possible = possible(new Snapshots(deep).restore(layer("r0"), ALL));
    assertThat(possible.rest())
        .hasValueSatisfying(
            rest ->
                assertThat(rest.layers())
                    .contains(new LayerName("r0"), new LayerName("r0-lower"), new LayerName("shop"))
                    .doesNotContain(new LayerName("DRBDLV1"), new LayerName("pool")));
    Golden.check(
        "snapshots/restore-copies.txt",
        PlanText.withCommands(possible.plan(), deep.cluster(), PlanCasesTest.SCREEN));
  }

  /** A power cut between the merge on livenode2, which used the snapshot up, and taking it anew. */
  @Test
  void aCopyThatWentBackAlreadyIsNotTakenBackAgain() {
    String used = "\"lv_name\":\"DRBDLV1.all2\"";
    NodeName there = new NodeName("livenode2");
    Context lacking =
        with(deep, there, "lvm:lvs", out -> out.replace(used, "\"lv_name\":\"other\""));
    assertThat(refused(new Snapshots(lacking).restore(layer("r0"), ALL)).why())
        .isEqualTo("DRBDLV1 has no snapshot all2 on livenode2.");
    Context wentBack = with(lacking, there, "drbd:r0-lower", out -> "going-back-to all2\n" + out);
    Plan plan = possible(new Snapshots(wentBack).restore(layer("r0"), ALL)).plan();
    assertThat(ids(plan))
        .containsAll(ids(possible(new Snapshots(deep).restore(layer("r0"), ALL)).plan()));
    assertThat(refused(new Snapshots(wentBack).delete(layer("r0"), ALL)).why())
        .isEqualTo("r0-lower is being restored to all2, and not all replicas are restored yet.");
    Step anew =
        plan.steps().stream()
            .filter(step -> step.id().equals("DRBDLV1/restore-all2@livenode2"))
            .findFirst()
            .orElseThrow();
    Golden.check(
        "snapshots/taken-anew.txt",
        PlanText.withCommands(Plan.of(List.of(anew)), deep.cluster(), PlanCasesTest.SCREEN));
  }

  /** livenode1 has kept its state as k, and was rolled back; the others were not. */
  @Test
  void aRepeatedRestoreKeepsTheFormerStateUnderItsFirstName() {
    Context interrupted = deep;
    for (NodeName node : deep.cluster().nodes().keySet()) {
      for (String probe : List.of("drbd:r0-lower", "drbd:r0")) {
        interrupted =
            with(interrupted, node, probe, out -> "going-back-to all2\nkeeping k\n" + out);
      }
    }
    Context keptOnOne =
        with(interrupted, new NodeName("livenode1"), "lvm:lvs", out -> copied(out, "k"));

    assertThat(possible(new Snapshots(keptOnOne).restore(layer("r0"), ALL)).plan().steps())
        .filteredOn(step -> step.action().toString().contains("--name DRBDLV1.k "))
        .extracting(Step::id)
        .containsExactly("DRBDLV1/restore-all2@livenode2", "DRBDLV1/restore-all2@livenode3");
    assertThat(
            refused(new Snapshots(keptOnOne).delete(layer("r0"), new SnapshotName("k")))
                .correction())
        .endsWith("restore r0-lower all2");
  }

  private Answer restoreScheduled(String node) {
    String name = "every-1h-" + node + "-20261127T090000Z";
    return new Snapshots(with(deep, new NodeName(node), "lvm:lvs", out -> copied(out, name)))
        .restore(layer("r0"), new SnapshotName(name));
  }

  @Test
  void aScheduledSnapshotIsRestoredOnItsNodeAndResyncedToTheOthers() {
    assertThat(ids(possible(restoreScheduled("livenode1")).plan()))
        .filteredOn(id -> id.startsWith("DRBDLV1/") || id.contains("/invalidate"))
        .containsExactly(
            "DRBDLV1/snapshot-before-restore-1@livenode2",
            "DRBDLV1/snapshot-before-restore-1@livenode3",
            "DRBDLV1/restore-every-1h-livenode1-20261127T090000Z@livenode1",
            "r0-lower/invalidate@livenode2",
            "r0/invalidate@livenode3");
    assertThat(refused(restoreScheduled("livenode2")).correction())
        .endsWith("cairn move r0 livenode2");
  }

  @Test
  void snapshotsOfAScheduleThatDidNotKnowTheResourceAreNotRestoredAsOne() {
    String name = "every-1h-20261127T090000Z";
    Context context = deep;
    for (NodeName node : deep.cluster().nodes().keySet()) {
      context = with(context, node, "lvm:lvs", out -> copied(out, name));
    }
    assertThat(refused(new Snapshots(context).restore(layer("r0"), new SnapshotName(name))).why())
        .endsWith("its replicas may differ.");
  }

  /** The report of lvs with another snapshot, like all2. */
  private static String copied(String report, String name) {
    return Pattern.compile("\\{[^{}]*\"DRBDLV1\\.all2\"[^{}]*}")
        .matcher(report)
        .replaceFirst(
            row -> Matcher.quoteReplacement(row.group().replace("all2", name) + "," + row.group()));
  }
}
