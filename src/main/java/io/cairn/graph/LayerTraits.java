package io.cairn.graph;

import java.util.Optional;

/**
 * What rules need to know about a layer of another engine. Every answer is an exhaustive switch, so
 * a new type of layer does not compile until it has answered them all.
 */
public final class LayerTraits {
  private LayerTraits() {}

  /** The data of a layer that a backup needs, unless the backup of another layer includes it. */
  public enum BackupData {
    /** The files of a file system on a block device. */
    FILES,
    /** The files of a network file system. */
    NETWORK_FILES,
    /** The first disk of a VM. */
    BOOT_DISK,
    /** The blocks of the device that the layer provides. */
    BLOCKS,
    NONE
  }

  /**
   * Whether the layer only maps the one device below it, so that its size follows that device's, as
   * with dm-crypt. {@link Neighbors} looks through such a layer.
   */
  static boolean passesSizeThrough(Layer layer) {
    return switch (layer) {
      // the size also depends on the other members, or on the peer
      case Raid _, Drbd _ -> false;
      case Luks _ -> true;
      // these have a size of their own
      case ExistingLayer _, Partition _, LvmLayer _ -> false;
      // these provide no device
      case FileSystem _, TopLayer _ -> false;
    };
  }

  /** Whether the layer must be told before the end of its backing device moves. */
  public static boolean keepsMetadataAtEnd(Layer layer) {
    return switch (layer) {
      case Drbd _ -> true;
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          false;
    };
  }

  /** Whether the layer's backing devices must have the same size on all its nodes. */
  public static boolean needsEqualBackings(Layer layer) {
    return switch (layer) {
      case Drbd _ -> true;
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          false;
    };
  }

  /**
   * Whether the layer may hold data that predates Cairn. Its own resources, arrays and volumes
   * cannot: they are created on devices that were proven blank.
   */
  public static boolean mayHoldForeignData(Layer layer) {
    return switch (layer) {
      case ExistingLayer _, Partition _ -> true;
      case VolumeGroup group -> group.isExisting();
      case Raid _, Luks _, InVolumeGroup _, Drbd _, FileSystem _, TopLayer _ -> false;
    };
  }

  /**
   * Which data of the layer a backup needs. The cases name each workload, and no interface of
   * theirs, so that a new one cannot go without a backup unnoticed.
   */
  public static BackupData backupData(Layer layer) {
    return switch (layer) {
      case FileSystem _ -> BackupData.FILES;
      case GlusterMount _ -> BackupData.NETWORK_FILES;
      case VirtualMachine _ -> BackupData.BOOT_DISK;
      case Volume _, Drbd _, Luks _ -> BackupData.BLOCKS;
      case ExistingLayer _, Partition _, Raid _, VolumeGroup _, ThinPool _ -> BackupData.NONE;
      // their data is backed up with the layers below
      case Lxc _, Service _, ComposeApp _, Export _, Timer _ -> BackupData.NONE;
      // its files are backed up through its mount
      case GlusterVolume _ -> BackupData.NONE;
      case Vip _ -> BackupData.NONE;
    };
  }

  /** Whether the device below the layer still needs a backup of its blocks. */
  public static boolean leavesBackupToDevice(Layer layer) {
    return switch (layer) {
      case Vip _, Export _ -> true;
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          LvmLayer _,
          Drbd _,
          FileSystem _,
          Lxc _,
          VirtualMachine _,
          Service _,
          ComposeApp _,
          Timer _,
          GlusterVolume _,
          GlusterMount _ ->
          false;
    };
  }

  /** Where the layer is mounted; empty unless it is a file system. */
  public static Optional<String> mountPoint(Layer layer) {
    return switch (layer) {
      case FileSystem files -> Optional.of(files.mount());
      case GlusterMount gluster -> Optional.of(gluster.mount());
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, Drbd _, TopLayer _ ->
          Optional.empty();
    };
  }
}
