package io.cairn.cluster.grammar;

import io.cairn.graph.storage.RaidLevel;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The prose of the reference pages for the RAID and LVM types. */
final class VolumePages {
  static final LayerPage GROUP =
      new LayerPage(
          "Volume group",
          """
          An LVM volume group: a set of physical volumes from which logical volumes and thin pools
          are allocated. A group over a DRBD resource fails over with it, including all its volumes.
          A group can also be nested on a volume of another group.""",
          List.of(
              "Creates physical volumes only on provably blank devices.",
              "Shows the free space, in extents of 4 MiB.",
              "With `existing: true`, as in `vg0: { type: vg, existing: true }`, uses a volume group that is already there, such as the system's."
                  + " Cairn creates, activates, grows and destroys only its own logical volumes in it; the others count as used space."
                  + " It never tags, repairs, deactivates or removes the group, and leaves its autoactivation as it is."
                  + " It extends the group only with an array in `over` that it creates."
                  + " It still sets the node's LVM device filter, and rebuilds the initramfs if the root file system is on LVM."),
          List.of(
              "A device that is not blank: it has a signature, a mount or a holder.",
              "Several DRBD resources, or one mixed with other devices: they would not fail over together.",
              "With `existing`: a group that is missing, has extents of another size than 4 MiB, or is over DRBD or a layer that Cairn creates, except an array of disks or partitions.",
              "A name that exists in /dev, because volumes appear as /dev/GROUP/VOLUME."),
          """
          hdd: { type: raid1, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
          ssd: { type: raid1, over: [/dev/disk/by-id/virtio-ssd1, /dev/disk/by-id/virtio-ssd2] }
          VG1: { type: vg, over: [hdd, ssd] }
          """);

  static final LayerPage VOLUME =
      new LayerPage(
          "Volume",
          """
          An LVM logical volume, fully allocated from a volume group. With `cache`, a faster device
          of the same group caches it: dm-cache caches frequently used blocks, dm-writecache only
          writes.""",
          List.of(
              "Allocates the volume on the physical volumes named by `on`.",
              "Computes the space for the cache metadata and its spare.",
              "Changes the cache online: a cache that is no longer declared is flushed and detached; a change of size,"
                  + " device or type recreates it; the mode changes in place. Changing only `metadata` has no effect.",
              LayerPages.EXISTING),
          List.of(
              "A size that exceeds the group's free space.",
              "A cache on a device that also holds the volume.",
              "A writeback cache on a device without redundancy: its failure would lose data.",
              "Detaching a cache that Cairn did not create, that has failed, or whose device is missing.",
              "A name that LVM reserves, such as `snapshot` or one containing `_tdata`."),
          """
          hdd:      { type: raid1, over: [/dev/disk/by-id/virtio-hdd1, /dev/disk/by-id/virtio-hdd2] }
          ssd:      { type: raid1, over: [/dev/disk/by-id/virtio-ssd1, /dev/disk/by-id/virtio-ssd2] }
          VG1:      { type: vg, over: [hdd, ssd] }
          cachedlv: { type: lv, over: VG1, on: hdd, size: 10G, cache: { on: ssd, size: 4G, mode: writethrough } }
          """);

  static final LayerPage POOL =
      new LayerPage(
          "Thin pool",
          """
          An LVM thin pool: storage that thin volumes allocate from as they are written. The pool can
          be overprovisioned, but must never fill up, because writes to a full pool are lost. It
          grows automatically into the volume group's free space.""",
          List.of(
              "Computes the metadata size from the pool and chunk sizes, and reserves the spare that a repair needs."),
          List.of(
              "A size that exceeds the group's free space, or percentages that add up to more than 100.",
              "Metadata smaller than 2 MiB, or too small for the number of chunks."),
          """
          VG1:  { type: vg, over: /dev/disk/by-id/virtio-store1 }
          pool: { type: thinpool, over: VG1, size: 80%, autoextend: { at: 70%, by: 20% } }
          """);

  static final LayerPage THIN =
      new LayerPage(
          "Thin volume",
          """
          An LVM thin volume, which allocates space from its pool as it is written. Its snapshots
          include all layers over it, are instant, and use space only for changed blocks.""",
          List.of("Creates the volume with the declared virtual size."),
          List.of("A name that LVM reserves."),
          """
          VG1:  { type: vg, over: /dev/disk/by-id/virtio-store1 }
          pool: { type: thinpool, over: VG1, size: 80% }
          data: { type: thin, over: pool, size: 8G }
          """);

  private VolumePages() {}

  static LayerPage array(RaidLevel level) {
    return new LayerPage(
        title(level),
        about(level),
        List.of(
            "Creates the array only from provably blank members.",
            "Assembles the array at every boot from its members' superblocks, under the layer's name.",
            "Shows failed and missing members, and resync progress.",
            growth(level),
            LayerPages.EXISTING),
        List.of(
            "Fewer than "
                + level.leastMembers()
                + " members, a duplicate member, or two members on one disk.",
            "A member that is not blank: it has a signature or a mount, or belongs to another array.",
            "Changing an array that Cairn did not create: it is shown, but left alone."),
        "store: { type: " + level.word() + ", over: " + members(level) + " }\n");
  }

  private static String growth(RaidLevel level) {
    return switch (level) {
      case RAID1 ->
          "Grows online with larger members. An additional member is an additional mirror.";
      case RAID5, RAID6 -> "Grows online with larger or additional members.";
      case RAID10 -> "Grows online with larger members, but not with additional ones.";
    };
  }

  /** As many disks as the level needs. */
  static String members(RaidLevel level) {
    return IntStream.rangeClosed(1, level.leastMembers())
        .mapToObj(number -> "/dev/disk/by-id/virtio-hdd" + number)
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String title(RaidLevel level) {
    return switch (level) {
      case RAID1 -> "Mirror (RAID1)";
      case RAID10 -> "Striped mirrors (RAID10)";
      case RAID5 -> "Array with parity (RAID5)";
      case RAID6 -> "Array with double parity (RAID6)";
    };
  }

  private static String about(RaidLevel level) {
    return switch (level) {
      case RAID1 ->
          """
          Every member holds all the data. The array is as large as its smallest member, and
          survives as long as one member works.""";
      case RAID10 ->
          """
          Every block is stored on two members. The array has half their total capacity, is fast,
          and survives the loss of any one member.""";
      case RAID5 ->
          """
          Parity takes the capacity of one member. The array survives the loss of any one member;
          writes are slower than on a mirror.""";
      case RAID6 ->
          """
          Parity takes the capacity of two members. The array survives the loss of any two members;
          writes are slower than on a mirror.""";
    };
  }
}
