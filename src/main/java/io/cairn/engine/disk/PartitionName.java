package io.cairn.engine.disk;

import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;

/**
 * The GPT name of a layer's partition, which is the layer's name. GPT allows 36 characters (UEFI
 * specification 2.10, 5.3.3); the cluster file's parser refuses longer partition names.
 */
final class PartitionName {
  private PartitionName() {}

  static String of(Partition layer) {
    return layer.name().text();
  }

  /** The link that udev creates for the partition. */
  static DevicePath device(Partition layer) {
    return new DevicePath("/dev/disk/by-partlabel/" + of(layer));
  }
}
