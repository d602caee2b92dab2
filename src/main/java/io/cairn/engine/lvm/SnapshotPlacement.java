package io.cairn.engine.lvm;

import io.cairn.contract.Context;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lvm.sizing.VgCapacity;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Raid;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Percent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The placement of a thick snapshot in its volume group, and the free space there. */
record SnapshotPlacement(
    Layer volume, VgLayers layers, NodeName node, Context context, LvmFacts facts) {

  /**
   * The physical volumes for the snapshot; empty if any will do. LVM activates an origin only with
   * the devices of its snapshots. So the snapshot of a pinned volume goes on the same or equally
   * safe devices, never on a cache SSD that may be lost.
   */
  List<DevicePath> on(Extents needed) {
    List<DevicePath> own =
        volume instanceof LogicalVolume logical
            ? ExtentAllocation.place(logical.on(), node, context)
            : List.of();
    return own.isEmpty() || free(own).compareTo(needed) >= 0
        ? own
        : Stream.concat(own.stream(), redundant()).distinct().toList();
  }

  private Stream<DevicePath> redundant() {
    return context.cluster().allBelow(layers.group(), node).stream()
        .filter(this::isRedundant)
        .map(backing -> context.device(backing, node));
  }

  private boolean isRedundant(Below.Backing backing) {
    return Neighbors.in(context.cluster())
        .provider(backing, node)
        .filter(layer -> layer instanceof Raid || layer instanceof Drbd)
        .isPresent();
  }

  private Extents free(List<DevicePath> on) {
    if (on.isEmpty()) {
      return facts.group(layers.name()).map(Vg::free).orElse(Extents.NONE);
    }
    return new Extents(
        facts.members(layers.name()).stream()
            .filter(pv -> on.stream().anyMatch(one -> VgCapacity.isAt(pv, one, facts.node())))
            .mapToLong(Pv::free)
            .sum());
  }

  /** The obstacle if the free space is too small. */
  Optional<VolumeSnapshots.Obstacle> obstacle(Lv origin, SnapshotCowSize cowSize) {
    boolean isWhole = cowSize instanceof SnapshotCowSize.Whole;
    Extents needed = cowSize.of(origin);
    List<DevicePath> on = on(needed);
    Extents free = free(on);
    if (free.compareTo(needed) >= 0) {
      return Optional.empty();
    }
    String where =
        on.isEmpty()
            ? ""
            : on.stream().map(DevicePath::text).collect(Collectors.joining(", ", " on ", ""));
    return Optional.of(
        new VolumeSnapshots.Obstacle(
            "%s on %s has %s free%s, and a snapshot of %s needs %s%s."
                .formatted(
                    layers.name(),
                    node,
                    free,
                    where,
                    volume.name(),
                    isWhole ? "up to " : "",
                    needed),
            "Delete unneeded volumes in %s, or add devices to it.".formatted(layers.name())
                + (isWhole
                    ? "\nOr start with a smaller snapshot that is extended automatically, for example:"
                        + " --size 1G"
                    : "")));
  }

  /** The size for recreating a snapshot that a merge consumed; its former size is unknown. */
  SnapshotCowSize forRetake(Lv origin) {
    SnapshotCowSize whole = new SnapshotCowSize.Whole();
    Extents needed = whole.of(origin);
    return obstacle(origin, whole).isEmpty()
        ? whole
        : new SnapshotCowSize.Growing(free(on(needed)).part(new Percent(50)).size());
  }
}
