package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Refusal;
import io.cairn.operate.Snapshots;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Planner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What only the nodes can tell to be too much, refused with the sum, from what real ones answered.
 */
class RefusalsTest {
  private static final SnapshotName NEW = new SnapshotName("new");

  private final Path folder;

  RefusalsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  /** That case, with another text in the file, and in the answers of one node. */
  private Context recorded(
      String scene, UnaryOperator<String> file, String node, UnaryOperator<String> facts)
      throws IOException {
    Path from = Path.of("src/test/resources/cases/plan").resolve(scene);
    Map<String, UnaryOperator<String>> edits = Map.of("cluster.yaml", file, node + ".txt", facts);
    PlanCasesTest.copy(
        from,
        folder,
        (name, text) -> edits.getOrDefault(name, UnaryOperator.identity()).apply(text));
    return PlanCasesTest.context(folder);
  }

  private static Refusal snapshot(Context context, String layer) {
    Answer answer =
        new Snapshots(context)
            .create(
                context.cluster().layer(new LayerName(layer)), NEW, new SnapshotCowSize.Whole());
    assertThat(answer).isInstanceOf(Refusal.class);
    return (Refusal) answer;
  }

  @Test
  void aVolumeGrowsNoFurtherThanTheNodeWithTheLeastRoomAllows() throws IOException {
    Context context =
        recorded(
            "growth/applied",
            text -> text.replace("size: 128M", "size: 512M"),
            "right",
            // a disk of 512 MiB in place of one of 1 GiB
            text ->
                text.replace("\"vg_extent_count\":\"255\"", "\"vg_extent_count\":\"127\"")
                    .replace("\"vg_free_count\":\"159\"", "\"vg_free_count\":\"31\"")
                    .replace("\"pv_pe_count\":\"255\"", "\"pv_pe_count\":\"127\"")
                    .replace("\"size\": 1073741824", "\"size\": 536870912"));
    Planner.Result result = Planner.plan(context);
    assertThat(result.isRefused()).isTrue();
    assertThat(result.findings())
        .containsExactly(
            Finding.error(Code.LVM_VG_TOO_SMALL)
                .at(Location.on(new NodeName("right"), new LayerName("data")))
                .saw(
                    "128 for homelv + 64 for maillv = 192 extents (768 MiB) of 127 extents (508 MiB) in"
                        + " data: 65 extents (260 MiB) too many",
                    "at most 127 extents (508 MiB)")
                .because(
                    "An extent is 4 MiB; each logical volume is rounded up to whole extents.",
                    "Declare smaller sizes, or more devices."));
  }

  @Test
  void aSnapshotNeedsRoomInTheGroup() throws IOException {
    Context context =
        recorded(
            "growth/applied",
            UnaryOperator.identity(),
            "left",
            text -> text.replace("\"vg_free_count\":\"159\"", "\"vg_free_count\":\"7\""));
    Refusal refused = snapshot(context, "homelv");
    assertThat(List.of(refused.why(), refused.correction()))
        .containsExactly(
            "data on left has 7 extents (28 MiB) free, and a snapshot of homelv needs up to 34 extents"
                + " (136 MiB).",
            "Delete unneeded volumes in data, or add devices to it.\n"
                + "Or start with a smaller snapshot that is extended automatically,"
                + " for example: --size 1G");
  }

  @Test
  void aSnapshotOfAThinVolumeNeedsRoomInThePool() throws IOException {
    Context context =
        recorded(
            "lvm/applied",
            UnaryOperator.identity(),
            "n1",
            text ->
                text.replaceAll(
                    "(\"segtype\":\"thin-pool\"[^}]*\"data_percent\":\")[0-9.]*", "$1" + "91.20"));
    Refusal refused = snapshot(context, "data-1");
    assertThat(refused.why())
        .isEqualTo(
            "pool on n1 is too full for a snapshot: data 92 %, metadata 12 %, the limit is 70 %.");
    assertThat(refused.correction())
        .isEqualTo("Extend the pool first, for example: cairn grow pool SIZE");
  }
}
