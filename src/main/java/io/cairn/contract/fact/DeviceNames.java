package io.cairn.contract.fact;

import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.ArrayName;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.Optional;

/**
 * The stable device names of layers, known before any survey. An engine finds its layers' backing
 * devices through them, as it finds units through {@code Units}.
 */
public final class DeviceNames {
  private DeviceNames() {}

  /** The layer's device on that node; empty if it has none, or its path is not known in advance. */
  public static Optional<DevicePath> of(Layer layer, NodeName node, Cluster cluster) {
    return switch (layer) {
      case Partition _ -> Optional.of(new DevicePath("/dev/disk/by-partlabel/" + layer.name()));
      case Raid _ ->
          Optional.of(new DevicePath("/dev/disk/by-id/md-name-" + array(layer.name(), node)));
      // not /dev/mapper/NAME, which drbd.sh takes for a logical volume after an interrupted growth
      case Luks luks -> Optional.of(new DevicePath("/dev/disk/by-id/dm-name-" + luks.mapping()));
      case Volume _ -> group(layer, node, cluster).map(vg -> mapped(vg, layer.name()));
      case ExistingLayer existing -> Optional.of(existing(existing, node, cluster));
      // a DRBD minor number is allocated later; the others are not block devices
      case Drbd _, VolumeGroup _, ThinPool _, FileSystem _, TopLayer _ -> Optional.empty();
    };
  }

  /** The device of an existing partition, array or logical volume on that node. */
  public static DevicePath existing(ExistingLayer layer, NodeName node, Cluster cluster) {
    return switch (layer.kind()) {
      case ExistingDevice.Partition partition ->
          new DevicePath(partition.pathOn(cluster.below(layer, node).text()));
      case ExistingDevice.Array _ -> ExistingDevice.Array.path(layer.name());
      case ExistingDevice.Volume _ ->
          mapped(new LayerName(cluster.below(layer, node).text()), layer.name());
    };
  }

  /**
   * An array's name with its homehost. mdadm writes it into the superblocks (mdadm(8), {@code
   * --homehost}), and udev creates a link from it (63-md-raid-arrays.rules). The link is stable
   * even if mdadm treats the array as foreign and appends a number to its name below /dev/md.
   */
  public static String array(LayerName name, NodeName node) {
    return node + ":" + ArrayName.of(name.text());
  }

  /**
   * A volume as the device mapper names it, hyphens doubled (lvm(8)): the path that lsblk(8) shows.
   */
  public static DevicePath mapped(LayerName group, LayerName volume) {
    return new DevicePath("/dev/mapper/" + escaped(group) + "-" + escaped(volume));
  }

  private static String escaped(LayerName name) {
    return name.text().replace("-", "--");
  }

  /** The volume group of that volume, pool or thin volume. */
  static Optional<LayerName> group(Layer volume, NodeName node, Cluster cluster) {
    return layer(cluster.below(volume, node), cluster)
        .flatMap(
            lower ->
                lower instanceof ThinPool
                    ? group(lower, node, cluster)
                    : Optional.of(lower.name()));
  }

  private static Optional<Layer> layer(Below.Backing backing, Cluster cluster) {
    return switch (backing) {
      case Below.OnLayer(var name) -> Optional.of(cluster.layer(name));
      case Below.OnDisk _ -> Optional.empty();
    };
  }
}
