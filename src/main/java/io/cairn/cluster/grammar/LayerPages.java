package io.cairn.cluster.grammar;

import io.cairn.graph.Manual;
import java.util.List;

/** The prose of the reference pages for partitions, DRBD, file systems and containers. */
final class LayerPages {
  private static final String BLANK_DISK =
      "A device that is not blank: it has a signature, a mount or a holder.";

  static final String EXISTING =
      "With `existing: true`, shows the device in `cairn status`, and builds on it if it is blank. Cairn never creates, resizes, repairs or removes such a device.";

  static final LayerPage PARTITION =
      new LayerPage(
          "Partition",
          """
          A GPT partition, labelled with the layer's name. Without a size it takes all remaining
          space. Several partitions may share a disk; they are laid out in the order of the file.""",
          List.of(
              "Creates a GPT partition table on a blank disk, and the partition, aligned to 1 MiB.",
              "Gives both peers of a DRBD resource the same number of sectors.",
              "Identifies the partition by its label.",
              "On a GPT disk with an `existing` partition, creates the partition behind the last one.",
              EXISTING),
          List.of(
              "A disk with a signature, or with a partition table that Cairn did not create and no `existing` partition.",
              "A partition after one that takes the rest of the disk.",
              "A size that is not in whole MiB."),
          """
          disk1: { type: partition, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], size: 100G }
          r0:    { type: drbd, over: disk1, prefer: node1 }
          """);

  static final LayerPage DRBD =
      new LayerPage(
          "DRBD resource",
          """
          A block device that is replicated between two nodes. One node is primary; all layers over
          the resource move with it, by `cairn move` for a planned switchover, or by `cairn failover`
          after a node failure. With `primaries: 2` both nodes are primary, for GFS2, and nothing moves.
          An optional third node, for example at a disaster recovery site, holds
          another replica and can take over if both fail: see\s"""
              + Manual.THIRD_COPY.file()
              + ".",
          List.of(
              "Allocates a minor number, a port and a shared secret once, and keeps them.",
              "Creates metadata only if there is none, and skips the initial sync only if both disks are provably blank.",
              "Derives the resync rates from the NIC's nominal speed and the disks, and shows the reason in the plan: see docs/limits.md, \"Large disks\".",
              "Applies changed `options` to the running resource with `drbdadm adjust`. DRBD refuses a new `al-extents` while"
                  + " writes are in flight: repeat `cairn apply` at a quiet time.",
              "Promotes the resource on the preferred node, never with force once it has held data.",
              "Restores the resource's role after a reboot.",
              "Resyncs only differing blocks to a replica on a thin volume, so that the replica stays thin.",
              "Snapshots a replica on a thin volume before a resync, to keep its last consistent state: see "
                  + Manual.BEFORE_RESYNC
                  + ".",
              "With three nodes, creates stacked resources: NAME-lower between the first two, and NAME on top, which"
                  + " replicates to the third through the floating IP.",
              "Adds a third replica to an active two-node resource by stacking a second resource on it: see "
                  + Manual.THIRD_COPY_LATER
                  + "."),
          List.of(
              "More than three nodes, or one without `peer: later`.",
              "Three nodes without a floating IP (`address`).",
              BLANK_DISK,
              "Peers of different size.",
              "Removing or exchanging the nodes of an existing resource: see "
                  + Manual.WITHOUT_THIRD_COPY
                  + ", and "
                  + Manual.OTHER_NODE
                  + ".",
              "Automatic split-brain recovery: `cairn resolve` shows both sides and lets you choose.",
              "In `options`, every setting that is not listed above. Those that Cairn manages are refused with the cause"
                  + " (FILE-108): fencing, split-brain and I/O error policies, handlers, authentication, timeouts, checksum"
                  + " algorithms, and disk flushes.",
              "With pull-ahead, `al-extents` or `sndbuf-size` below the default (FILE-109).",
              "The name `all`, which drbdadm reserves for all resources."),
          """
          r0: { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          r1: { type: drbd, over: { node1: /dev/disk/by-id/virtio-store2, node2: /dev/disk/by-id/virtio-store3 }, prefer: node2 }
          """);

  static final LayerPage BTRFS =
      fileSystem(
          "Btrfs file system",
          """
          A local file system with snapshots and checksums. Each container on it is a subvolume, so
          snapshots and clones are instant and initially use no space.""",
          """
          r0:     { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          store1: { type: btrfs, over: r0, mount: /srv/store1, options: [compress=zstd] }
          """);

  static final LayerPage EXT4 =
      fileSystem(
          "Ext4 file system",
          """
          The default file system of most Linux systems. Containers on it are stored in plain
          directories.""",
          """
          r0:   { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          data: { type: ext4, over: r0, mount: /srv/data, options: [noatime] }
          """);

  static final LayerPage XFS =
      fileSystem(
          "XFS file system",
          """
          A file system for large files and parallel I/O. It can grow but not shrink, and needs at
          least 300 MiB. Containers on it are stored in plain directories.""",
          """
          r0:      { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          archive: { type: xfs, over: r0, mount: /srv/archive }
          """);

  static final LayerPage GFS2 =
      new LayerPage(
          "GFS2 file system",
          """
          A cluster file system that both nodes of a dual-primary DRBD resource mount read-write;
          each sees the other's writes immediately. Locks go over the network, so it is slow when
          both nodes change many small files.""",
          List.of(
              "Creates the file system once, with one journal per node and one spare.",
              "Sets up the distributed lock manager (dlm), which needs Corosync.",
              "Mounts the file system on both nodes, under Pacemaker's control."),
          List.of(
              "A resource without 'primaries: 2', or a cluster without 'failover: automatic': an unreachable node must be"
                  + " fenced before the other one resumes writing.",
              "Volumes, containers, VMs and floating IPs on top of it.",
              BLANK_DISK,
              "A mount point that is not empty, is a system directory, or is inside another layer's mount point."),
          """
          r0:    { type: drbd, over: /dev/disk/by-id/virtio-www, primaries: 2 }
          www:   { type: gfs2, over: r0, mount: /srv/www }
          nginx: { type: service, over: www, unit: nginx.service, packages: [nginx] }
          """);

  static final LayerPage LXC =
      new LayerPage(
          "LXC container",
          """
          A system container: a complete Linux system that shares the node's kernel. Its root
          directory and configuration are stored in the file system below, and fail over with it.""",
          List.of(
              "Creates the container from its image, after verifying that the declared file system is mounted.",
              "Registers the container on every node that may run it.",
              "Writes a configuration for the installed LXC version, and validates it with LXC's own parser.",
              "Starts the container where its file system is mounted, and stops it before the unmount.",
              "Installs its `packages` and writes its `files` and `ssh-keys` from inside the running container."),
          List.of(
              "A local file system that exists on several nodes: the container would run twice.",
              "An IP address outside its network, or one that another host uses.",
              "A network without a bridge."),
          """
          r0:     { type: drbd, over: /dev/disk/by-id/virtio-store1, nodes: [node1, node2], prefer: node1 }
          store1: { type: btrfs, over: r0, mount: /srv/store1 }
          mysql:  { type: lxc, over: store1, image: debian/13, network: lan, address: 10.1.0.20/24, memory: 2G, cpus: 2 }
          """);

  private LayerPages() {}

  private static LayerPage fileSystem(String title, String about, String example) {
    return new LayerPage(
        title,
        about,
        List.of(
            "Creates the file system once, on the node where its device is active, labelled with the layer's name.",
            "Creates an empty mount point on every node that may mount it, write-protected while nothing is mounted.",
            "Writes a systemd mount unit, and mounts the file system on the node where its device is active."),
        List.of(
            BLANK_DISK,
            "A mount point that is not empty, is a system directory, or is inside another layer's mount point.",
            "Mount options that control when or by whom it is mounted, such as noauto."),
        example);
  }
}
