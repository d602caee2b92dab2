package io.cairn.engine.filesystem;

import io.cairn.graph.FileSystem;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.Locale;

/**
 * The label that identifies a layer's file system: the layer's name, shortened to the format's
 * limit.
 */
final class Label {
  private Label() {}

  /**
   * Longest label in bytes: btrfs(5), ext4 {@code s_volume_name}, mkfs.gfs2(8) {@code -t}, xfs
   * {@code sb_fname}.
   */
  static int limit(FileSystemFormat format) {
    return switch (format) {
      case BTRFS -> 255;
      case EXT4 -> 16;
      case GFS2 -> 30;
      case XFS -> 12;
    };
  }

  /**
   * A name that is too long keeps its start and gets a hash of the whole name, so that long names
   * with the same start differ.
   */
  static String of(FileSystem layer) {
    return of(layer.name().text(), layer.format());
  }

  /** The label for another layer name. */
  static String of(String name, FileSystemFormat format) {
    int limit = limit(format);
    if (name.length() <= limit) {
      return name;
    }
    String number = String.format(Locale.ROOT, "%04x", Math.floorMod(name.hashCode(), 0x10000));
    return name.substring(0, limit - 5) + "-" + number;
  }
}
