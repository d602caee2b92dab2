package io.cairn.engine.filesystem;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.snapshot.SnapshotTimers;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The status of a file system on each node. */
final class FileSystemStates {
  /** The inode usage, in percent, at which a file system is reported as nearly full. */
  private static final int CROWDED = 95;

  private final FileSystem layer;
  private final Context context;

  FileSystemStates(FileSystem layer, Context context) {
    this.layer = layer;
    this.context = context;
  }

  List<LayerState> all() {
    return context.cluster().nodesOf(layer).stream().map(this::on).toList();
  }

  private LayerState on(NodeName node) {
    return context
        .facts(node)
        .map(FileSystemFacts::of)
        .map(facts -> on(node, facts))
        .orElseGet(
            () ->
                new LayerState(
                    layer.name(),
                    node,
                    Health.UNKNOWN,
                    Activity.UNKNOWN,
                    "the node does not answer",
                    Optional.empty(),
                    List.of()));
  }

  private LayerState on(NodeName node, FileSystemFacts facts) {
    List<Finding> wrong = new ArrayList<>(FileSystemRules.of(layer, node, context, facts));
    FileSystemRules.twice(layer, context).ifPresent(wrong::add);
    return facts
        .node()
        .mounts()
        .at(layer.mount())
        .map(mount -> mounted(node, facts, mount, wrong))
        .orElseGet(() -> unmounted(node, facts, wrong));
  }

  private LayerState mounted(
      NodeName node, FileSystemFacts facts, Mounts.Mount mount, List<Finding> wrong) {
    List<Finding> damage =
        new ArrayList<>(new FileSystemDamage(layer, node).findings(facts, mount));
    new FileSystemSpace(layer, node).finding(facts).ifPresent(damage::add);
    boolean failed =
        !wrong.isEmpty()
            || damage.stream().anyMatch(found -> found.severity() == Finding.Severity.ERROR);
    wrong.addAll(damage);
    Optional<Finding> crowded =
        facts
            .inodes(layer.name())
            .filter(inodes -> inodes.percentUsed() >= CROWDED)
            .map(inodes -> crowded(node, inodes));
    crowded.ifPresent(wrong::add);
    List<Finding> snapshots = SnapshotTimers.of(facts.node()).failures(layer, node);
    wrong.addAll(snapshots);
    Optional<Finding> unfenced = new DlmFenceLibrary(layer, node).finding(facts.node());
    unfenced.ifPresent(wrong::add);
    Health healthy =
        damage.isEmpty() && snapshots.isEmpty() && crowded.isEmpty() && unfenced.isEmpty()
            ? Health.OK
            : Health.DEGRADED;
    return new LayerState(
        layer.name(),
        node,
        failed ? Health.FAILED : healthy,
        Activity.inUse("mounted"),
        damage.stream().findFirst().map(worst -> worst.seen() + ", ").orElse("")
            + mount.type()
            + " at "
            + layer.mount()
            + " from "
            + mount.source(),
        Optional.of(new LayerState.Fill(new Size(mount.usedBytes()), new Size(mount.totalBytes()))),
        wrong);
  }

  private LayerState unmounted(NodeName node, FileSystemFacts facts, List<Finding> wrong) {
    boolean wanted = context.activeOn(layer).contains(node);
    boolean prepared = !facts.node().file(FileSystemEngine.unitPath(layer)).isMissing();
    String result = facts.unit(layer.name(), "result");
    String detail =
        wanted && !result.isEmpty() && !result.equals("success")
            ? "the last mount failed: " + result
            : layer.mount();
    Health resting = prepared && !wanted ? Health.OK : Health.ABSENT;
    return new LayerState(
        layer.name(),
        node,
        wrong.isEmpty() ? resting : Health.FAILED,
        resting(wanted, prepared),
        detail,
        Optional.empty(),
        wrong);
  }

  private Finding crowded(NodeName node, FileSystemFacts.Inodes inodes) {
    return Finding.warning(Code.FS_FEW_INODES)
        .at(Location.on(node, layer.mount()))
        .saw(
            "%d %% of its inodes are used, %d are free"
                .formatted(inodes.percentUsed(), inodes.free()),
            "less than " + CROWDED + " %")
        .because(
            "Each file needs an inode. Without free inodes, creating a file fails with 'No"
                + " space left on device', regardless of free space.",
            "Delete files, or extend the file system, which adds inodes. To find the"
                + " directories with the most files, on "
                + node
                + ":\n  du --inodes --one-file-system "
                + layer.mount()
                + " | sort --numeric-sort | tail");
  }

  private static Activity resting(boolean isWanted, boolean isPrepared) {
    if (isWanted) {
      return Activity.idle("not mounted");
    }
    return isPrepared ? Activity.STANDBY : Activity.idle("not prepared");
  }
}
