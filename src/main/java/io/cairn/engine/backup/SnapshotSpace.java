package io.cairn.engine.backup;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check that a node's volume groups can hold the snapshots of its backups. All backups begin in
 * the same minute, and after a failover one node runs them all.
 */
record SnapshotSpace(Context context, Backup backup, NodeName node) {
  /** The script asks for {@code --extents 20%ORIGIN} (lvcreate(8)). */
  private static final int FIFTH = 5;

  Stream<Finding> findings() {
    // an existing snapshot has taken its space, and would be counted twice
    if (context.facts(node).map(BackupFacts::of).filter(seen -> !seen.hasSnapshot()).isEmpty()) {
      return Stream.of();
    }
    List<Layer> volumes =
        BackupPlanner.on(node, context.cluster(), backup).stream()
            .flatMap(item -> thickVolumes(item.layer()))
            .toList();
    return volumes.stream()
        .flatMap(this::below)
        .filter(VolumeGroup.class::isInstance)
        .distinct()
        .flatMap(
            group ->
                check(
                    group,
                    volumes.stream()
                        .filter(volume -> below(volume).anyMatch(group::equals))
                        .toList())
                    .stream());
  }

  /** The thick volume of which a snapshot is taken; none for GFS2, Btrfs or a thin volume. */
  private Stream<Layer> thickVolumes(Layer layer) {
    return switch (layer) {
      case LogicalVolume _ -> Stream.of(layer);
      case FileSystem files
          when files.format() == FileSystemFormat.BTRFS
              || files.format() == FileSystemFormat.GFS2 ->
          Stream.of();
      case VirtualMachine vm when vm.volumes().isDedicated() ->
          VmDisks.dedicatedResource(vm, context.cluster()).stream().flatMap(this::thickVolumes);
      // further disks have backups of their own
      case VirtualMachine _ -> below(layer).limit(1).flatMap(this::thickVolumes);
      case FileSystem _, Drbd _ -> below(layer).flatMap(this::thickVolumes);
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          VolumeGroup _,
          ThinPool _,
          ThinVolume _,
          TopLayer _ ->
          Stream.of();
    };
  }

  private Stream<Layer> below(Layer layer) {
    return context.cluster().allBelow(layer, node).stream()
        .flatMap(
            backing ->
                backing instanceof Below.OnLayer(var name)
                    ? Stream.of(context.cluster().layer(name))
                    : Stream.of());
  }

  private Optional<Finding> check(Layer group, List<Layer> volumes) {
    Size needed =
        volumes.stream()
            .flatMap(volume -> context.sizeGrown(new Below.OnLayer(volume.name()), node).stream())
            .map(size -> Extents.holding(new Size(size.bytes() / FIFTH)))
            .reduce(Extents.NONE, Extents::plus)
            .size();
    String names =
        volumes.stream().map(volume -> volume.name().text()).collect(Collectors.joining(", "));
    return context
        .engines()
        .of(group, BlockProvider.class)
        .flatMap(engine -> engine.unallocated(group, node, context))
        .filter(free -> free.compareTo(needed) < 0)
        .map(
            free ->
                Finding.warning(Code.BACKUP_NO_SNAPSHOT_SPACE)
                    .at(Location.on(node, group.name()))
                    .saw(free + " free", needed + ", a fifth of " + names)
                    .because(
                        "Without a snapshot the data is read while it changes: a database or a VM may not start from that backup.",
                        "Add a disk to the volume group, or make its volumes smaller."));
  }
}
