package io.cairn.cluster.grammar;

import java.util.stream.Stream;

/** The keys {@code storage} and {@code address} of workloads (decision 0023). */
public final class ShortFormGrammar {
  public static final String STORAGE = "storage";
  static final String ADDRESS = "address";
  static final String DISKS = "disks";

  private ShortFormGrammar() {}

  /** A default mount point would leave the service's data outside the replicated storage. */
  static Key serviceStorage() {
    return withFileSystem(
        Key.required(
            "mount",
            new Shape.Text(TextRule.MOUNT),
            "The mount point: the directory in which the service keeps its data.",
            "/var/lib/postgresql"),
        "{ over: vg, size: 20G, mount: /var/lib/postgresql }");
  }

  static Key fileStorage() {
    return withFileSystem(
        Key.optional(
            "mount",
            new Shape.Text(TextRule.MOUNT),
            "`/srv/NAME`",
            "The mount point.",
            "/srv/data"),
        "{ over: vg, size: 20G }");
  }

  static Key blockStorage() {
    return storage("volume and DRBD resource", "{ over: vg, size: 20G }");
  }

  static Key storageWithDisks() {
    return storage(
        "volume and DRBD resource",
        "{ over: vg, size: 20G }",
        Key.optional(
            DISKS,
            new Shape.Named(TextRule.DISK_NAME, new Shape.Text(TextRule.SIZE)),
            "one disk, directly on DRBD",
            "The [disks](../virtual-machines.md#several-disks) with their sizes, the boot disk first. `size` is then calculated.",
            "{ system: 20G, data: 100G }"));
  }

  static Key address() {
    return Key.optional(
        ADDRESS,
        new Shape.Text(TextRule.ADDRESS),
        "none",
        "Its own floating IP, in the network whose subnet contains it ([short form](../short-form.md)).",
        "10.1.0.30");
  }

  private static Key withFileSystem(Key mount, String example) {
    return storage(
        "volume, DRBD resource and file system",
        example,
        mount,
        Key.optional(
            "filesystem",
            Shape.Choice.of("ext4", "xfs", "btrfs"),
            "ext4",
            "The type of the file system.",
            "xfs"),
        Key.optional(
            "options",
            new Shape.ListOf(TextRule.MOUNT_OPTION),
            "none; `[sync]` for an SMB share",
            "Mount options.",
            "[noatime]"));
  }

  private static Key storage(String layers, String example, Key... more) {
    Form form = Form.of(Stream.concat(deviceKeys(), Stream.of(more)).toArray(Key[]::new));
    return Key.optional(
        STORAGE,
        new Shape.Fields(form),
        "none",
        "Its own " + layers + " ([short form](../short-form.md)). `over` is then not required.",
        example);
  }

  private static Stream<Key> deviceKeys() {
    return Stream.of(
        Key.required(
            "over",
            new Shape.Over(Shape.Many.ONE),
            "The volume group or thin pool, or a block device to use whole.",
            "vg"),
        Key.optional(
            "size",
            new Shape.Text(TextRule.SIZE),
            "none; required over a volume group or thin pool",
            "The size of the volume.",
            "20G"),
        Key.optional(
            "on",
            new Shape.Over(Shape.Many.SEVERAL),
            "any",
            "Over a volume group: the physical volumes to allocate from.",
            "hdd"),
        Key.optional(
            "nodes",
            new Shape.ListOf(TextRule.NODE_NAME),
            "the nodes of `over`, if there are two",
            "The two nodes with a replica.",
            "[node1, node2]"),
        Key.optional(
            "prefer",
            new Shape.Text(TextRule.NODE_NAME),
            "the first of the nodes",
            "The preferred primary node.",
            "node1"),
        Key.optional(
            "network",
            new Shape.Text(TextRule.NETWORK_NAME),
            "the network that contains the nodes' `address`",
            "The replication network.",
            "replication"));
  }
}
