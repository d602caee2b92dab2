package io.cairn.graph.storage;

import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;

/** The kind of a {@link io.cairn.graph.ExistingLayer}. */
public sealed interface ExistingDevice {
  /** The layer's {@code type}. */
  String word();

  /** The partition of that number on the disk in {@code over}, in a table of any type. */
  record Partition(int number) implements ExistingDevice {
    @Override
    public String word() {
      return "partition";
    }

    /**
     * Its path. udev's links append {@code -partN} (60-persistent-storage.rules); the kernel
     * appends the number, after a "p" if the disk's name ends in a digit (block/partitions/core.c).
     */
    public String pathOn(String disk) {
      String kernel = disk.matches(".*\\d") ? "p" : "";
      return disk + (disk.startsWith("/dev/disk/") ? "-part" : kernel) + number;
    }
  }

  /** The md array with the layer's name. Its members in {@code over} are optional. */
  record Array(RaidLevel level) implements ExistingDevice {
    @Override
    public String word() {
      return level.word();
    }

    /**
     * Its path: /dev/md0 for {@code md0}, /dev/md/home for {@code home} (mdadm(8), DEVICE NAMES).
     */
    public static DevicePath path(LayerName name) {
      return new DevicePath((name.text().matches("md\\d+") ? "/dev/" : "/dev/md/") + name);
    }
  }

  /** The logical volume with the layer's name, in the existing volume group in {@code over}. */
  record Volume() implements ExistingDevice {
    @Override
    public String word() {
      return "lv";
    }
  }
}
