package io.cairn.engine.lvm.plan;

import static io.cairn.engine.lvm.state.FilterPattern.Verdict.ACCEPT;
import static io.cairn.engine.lvm.state.FilterPattern.Verdict.REJECT;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.PreviousNames.Rename;
import io.cairn.engine.lvm.state.DeviceFilter;
import io.cairn.engine.lvm.state.FilterPattern;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The devices that LVM should see on a node: each physical volume by one path.
 *
 * <p>The backing disk of a physical volume on DRBD shows the same physical volume. So does a
 * snapshot of that disk, or the origin behind a cache. LVM must scan none of them. Devices that the
 * cluster file does not name are scanned as before.
 *
 * @param physicalVolumes devices of the declared groups
 * @param hidden backing devices that show the same content as the device above them
 * @param groups names of the declared groups
 * @param kept the node's present patterns, while omitted layers may depend on them
 */
public record PvVisibility(
    List<DevicePath> physicalVolumes,
    List<DevicePath> hidden,
    List<VolumeGroup> groups,
    Nesting nesting,
    List<FilterPattern> kept) {
  private static final FilterPattern ALL_VOLUMES =
      FilterPattern.beginning(REJECT, "/dev/disk/by-id/dm-uuid-LVM-", "");

  /** The nesting of physical volumes inside logical volumes. */
  public enum Nesting {
    NESTED,
    FLAT
  }

  public PvVisibility {
    physicalVolumes = List.copyOf(physicalVolumes);
    hidden = List.copyOf(hidden);
    groups = List.copyOf(groups);
    kept = List.copyOf(kept);
  }

  public static PvVisibility of(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    List<DevicePath> members = new ArrayList<>();
    Set<DevicePath> hidden = new LinkedHashSet<>();
    List<FilterPattern> kept =
        context
            .facts(node)
            .filter(
                _ ->
                    OmittedLayers.on(node, context)
                        .hasAny(InstalledUnit.Kind.VOLUME_GROUP, InstalledUnit.Kind.RESOURCE))
            .map(LvmConfig::installedPatterns)
            .orElse(List.of());
    Nesting nesting =
        kept.stream().map(FilterPattern::text).anyMatch(ALL_VOLUMES.text()::equals)
            ? Nesting.NESTED
            : Nesting.FLAT;
    for (Layer layer : cluster.bottomUpOn(node)) {
      if (layer instanceof VolumeGroup) {
        members.addAll(context.devicesBelow(layer, node));
        nesting = isOverVolume(layer, node, cluster) ? Nesting.NESTED : nesting;
      } else if (exposesUpperContent(layer)) {
        hidden.addAll(context.devicesBelow(layer, node));
      }
    }
    members.forEach(hidden::remove);
    return new PvVisibility(
        members, List.copyOf(hidden), VgLayers.on(cluster, node), nesting, kept);
  }

  /**
   * The view during a rename. The former name would be hidden like any other volume, so both names
   * are accepted, and the group is found whenever the node stops in between.
   */
  PvVisibility during(List<Rename> renames) {
    List<DevicePath> either = new ArrayList<>(physicalVolumes);
    renames.stream()
        .filter(one -> physicalVolumes.contains(one.to()))
        .map(Rename::from)
        .forEach(either::add);
    return new PvVisibility(either, hidden, groups, nesting, kept);
  }

  /**
   * The view before a layer is inserted: the group is seen on the lower device, not the new one.
   */
  PvVisibility before(List<VgLayerInsertion> lifted) {
    List<DevicePath> lower = new ArrayList<>(physicalVolumes);
    List<DevicePath> others = new ArrayList<>(hidden);
    for (VgLayerInsertion one : lifted) {
      lower.replaceAll(device -> device.equals(one.above()) ? one.device() : device);
      others.remove(one.device());
    }
    return new PvVisibility(lower, others, groups, nesting, kept);
  }

  /** Whether the devices below such a layer hold the same data at the same offsets. */
  private static boolean exposesUpperContent(Layer layer) {
    return switch (layer) {
      case Drbd _, Raid _ -> true;
      case Luks _ -> false;
      // LVM itself hides its internal volumes, by name, and disks with a partition table
      case Partition _, LvmLayer _, FileSystem _, TopLayer _ -> false;
      // LVM found its way around the members of an existing array before Cairn came
      case ExistingLayer _ -> false;
    };
  }

  /** Whether a physical volume of the group is itself a logical volume. */
  static boolean isOverVolume(Layer group, NodeName node, Cluster cluster) {
    return cluster.allBelow(group, node).stream()
        .anyMatch(
            backing -> backing instanceof Below.OnLayer(var name) && isVolume(cluster.layer(name)));
  }

  private static boolean isVolume(Layer layer) {
    return layer instanceof Volume
        || layer instanceof ExistingLayer(_, _, _, ExistingDevice.Volume _);
  }

  /**
   * The filter. It accepts the physical volumes, then rejects their backing devices and all volumes
   * of the declared groups, whose content belongs to upper layers. If LVM has to scan logical
   * volumes at all, it also rejects every other one, as LVM does by default.
   */
  public DeviceFilter filter() {
    List<FilterPattern> patterns = new ArrayList<>();
    for (DevicePath device : physicalVolumes) {
      patterns.add(FilterPattern.exactly(ACCEPT, device.text()));
    }
    for (DevicePath device : hidden) {
      patterns.add(FilterPattern.exactly(REJECT, device.text()));
    }
    for (VolumeGroup group : groups) {
      patterns.add(FilterPattern.beginning(REJECT, "/dev/" + group.name() + "/", ""));
      // another group, such as VG1-x beside VG1, has a doubled hyphen
      patterns.add(FilterPattern.beginning(REJECT, LvmPaths.mappedGroup(group.name()), "[^-]"));
    }
    if (nesting == Nesting.NESTED) {
      patterns.add(ALL_VOLUMES);
    }
    // no final "a|.*|": it would accept every device that has another path
    DeviceFilter declared = new DeviceFilter(patterns);
    return kept.isEmpty() ? declared : declared.with(kept);
  }
}
