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
      case Layer.Raid _, Layer.Drbd _ -> false;
      case Luks _ -> true;
      // these have a size of their own
      case Layer.Existing _, Layer.Partition _, Layer.Lvm _ -> false;
      // these provide no device
      case Layer.FileSystem _, Layer.Top _ -> false;
    };
  }

  /** Whether the layer must be told before the end of its backing device moves. */
  public static boolean keepsMetadataAtEnd(Layer layer) {
    return switch (layer) {
      case Layer.Drbd _ -> true;
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Luks _,
          Layer.Lvm _,
          Layer.FileSystem _,
          Layer.Top _ ->
          false;
    };
  }

  /** Whether the layer's backing devices must have the same size on all its nodes. */
  public static boolean needsEqualBackings(Layer layer) {
    return switch (layer) {
      case Layer.Drbd _ -> true;
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Luks _,
          Layer.Lvm _,
          Layer.FileSystem _,
          Layer.Top _ ->
          false;
    };
  }

  /**
   * Whether the layer may hold data that predates Cairn. Its own resources, arrays and volumes
   * cannot: they are created on devices that were proven blank.
   */
  public static boolean mayHoldForeignData(Layer layer) {
    return switch (layer) {
      case Layer.Existing _, Layer.Partition _ -> true;
      case Layer.VolumeGroup group -> group.isExisting();
      case Layer.Raid _, Luks _, Layer.InGroup _, Layer.Drbd _, Layer.FileSystem _, Layer.Top _ ->
          false;
    };
  }

  /**
   * Which data of the layer a backup needs. The cases name each workload, and no interface of
   * theirs, so that a new one cannot go without a backup unnoticed.
   */
  public static BackupData backupData(Layer layer) {
    return switch (layer) {
      case Layer.FileSystem _ -> BackupData.FILES;
      case Layer.GlusterMount _ -> BackupData.NETWORK_FILES;
      case Layer.Machine _ -> BackupData.BOOT_DISK;
      case Layer.Volume _, Layer.Drbd _, Luks _ -> BackupData.BLOCKS;
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Layer.VolumeGroup _,
          Layer.ThinPool _ ->
          BackupData.NONE;
      // their data is backed up with the layers below
      case Layer.Lxc _, Layer.Service _, ComposeApp _, Layer.Export _, Timer _ -> BackupData.NONE;
      // its files are backed up through its mount
      case GlusterVolume _ -> BackupData.NONE;
      case Layer.Address _ -> BackupData.NONE;
    };
  }

  /** Whether the device below the layer still needs a backup of its blocks. */
  public static boolean leavesBackupToDevice(Layer layer) {
    return switch (layer) {
      case Layer.Address _, Layer.Export _ -> true;
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Luks _,
          Layer.Lvm _,
          Layer.Drbd _,
          Layer.FileSystem _,
          Layer.Lxc _,
          Layer.Machine _,
          Layer.Service _,
          ComposeApp _,
          Timer _,
          GlusterVolume _,
          Layer.GlusterMount _ ->
          false;
    };
  }

  /** Where the layer is mounted; empty unless it is a file system. */
  public static Optional<String> mountPoint(Layer layer) {
    return switch (layer) {
      case Layer.FileSystem files -> Optional.of(files.mount());
      case Layer.GlusterMount gluster -> Optional.of(gluster.mount());
      case Layer.Existing _,
          Layer.Partition _,
          Layer.Raid _,
          Luks _,
          Layer.Lvm _,
          Layer.Drbd _,
          Layer.Top _ ->
          Optional.empty();
    };
  }
}
