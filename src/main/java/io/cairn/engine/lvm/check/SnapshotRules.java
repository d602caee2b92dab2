package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.SnapshotVolume;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Percent;
import java.util.List;
import java.util.Optional;

/** The checks of thick snapshots, which have their own copy-on-write space. */
record SnapshotRules(
    LogicalVolume layer, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  List<Finding> findings() {
    return SnapshotVolume.of(layer, layers, context, facts).stream()
        .flatMap(snapshot -> finding(snapshot).stream())
        .toList();
  }

  private Optional<Finding> finding(SnapshotVolume snapshot) {
    if (snapshot.volume().isLost()) {
      return Optional.of(lost(snapshot));
    }
    if (!isToGrow(snapshot.volume())) {
      return Optional.empty();
    }
    if (new SnapshotAutoextend(node, context).isOff()) {
      return Optional.of(
          stuck(
              snapshot,
              "snapshot_autoextend_threshold = 100, which disables autoextend",
              "a lower value, so that LVM extends the snapshot before it is full",
              ("'cairn snapshot create %s NAME --size SIZE' sets the threshold, or set it in"
                      + " /etc/lvm/lvm.conf.")
                  .formatted(layer.name())));
    }
    return isHalfFull(snapshot.volume()) && !hasSpaceFor(snapshot.volume())
        ? Optional.of(withoutSpace(snapshot))
        : Optional.empty();
  }

  private Location at(SnapshotVolume snapshot) {
    return Location.on(node, layers.name() + "/" + snapshot.volume().name());
  }

  private Finding lost(SnapshotVolume snapshot) {
    return Finding.warning(Code.LVM_SNAPSHOT_INVALID)
        .at(at(snapshot))
        .saw(
            "more changes than fit into its " + snapshot.volume().size(),
            "enough space for the changes")
        .because(
            "LVM invalidates a snapshot that is full. The origin volume is intact.",
            "Delete the snapshot: cairn snapshot delete " + layer.name() + " " + snapshot.name());
  }

  private Extents free(Lv snapshot) {
    return facts.free(layers.name(), snapshot).orElse(Extents.NONE);
  }

  private Optional<Lv> origin() {
    return facts.volume(layers.name(), layer.name().text());
  }

  private boolean isToGrow(Lv snapshot) {
    return snapshot.isActive()
        && origin()
            .filter(there -> SnapshotCowSize.of(snapshot, there) instanceof SnapshotCowSize.Growing)
            .isPresent();
  }

  private static boolean isHalfFull(Lv snapshot) {
    return snapshot.fill().data().filter(percent -> percent >= 50).isPresent();
  }

  /**
   * Whether there is free space to extend a half-full snapshot by half ({@code LvmConfig}), or up
   * to its maximum useful size.
   */
  private boolean hasSpaceFor(Lv snapshot) {
    Extents now = Extents.holding(snapshot.size());
    Extents half = now.without(now.part(new Percent(50)));
    Extents rest = new SnapshotCowSize.Whole().of(origin().orElseThrow()).without(now);
    return free(snapshot).compareTo(half.compareTo(rest) < 0 ? half : rest) >= 0;
  }

  private Finding withoutSpace(SnapshotVolume snapshot) {
    return stuck(
        snapshot,
        "%.0f %% of %s used, and %s free in %s"
            .formatted(
                snapshot.volume().fill().data().orElse(0.0),
                snapshot.volume().size(),
                free(snapshot.volume()),
                layers.name()),
        "free space to extend the snapshot by half",
        ("Add devices to %s, or delete unneeded volumes, for example: cairn snapshot"
                + " delete %s %s")
            .formatted(layers.name(), layer.name(), snapshot.name()));
  }

  private Finding stuck(SnapshotVolume snapshot, String saw, String wanted, String correction) {
    return Finding.warning(Code.LVM_SNAPSHOT_CANNOT_GROW)
        .at(at(snapshot))
        .saw(saw, wanted)
        .because(
            "When the snapshot is full it becomes invalid; the origin volume is not affected.",
            correction);
  }
}
