package io.cairn.cluster.grammar;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Partition;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.storage.ExistingDevice;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layer types. */
public final class LayerGrammar {
  public static final String YIELDS = "yields";

  /** Types reserved for a later version, refused as not yet supported. */
  public static final List<String> LATER = List.of("raid0");

  /** The keys of a snapshot schedule. It has no time zone: days begin at 00:00 UTC. */
  private static final Form SCHEDULE =
      Form.of(
          Key.required(
              "every",
              Shape.Choice.of(SnapshotSchedule.Period.words().toArray(String[]::new)),
              "The snapshot interval. Days begin at 00:00 UTC, weeks on Monday.",
              "1h"),
          Key.required(
              "keep",
              new Shape.Count(1, SnapshotSchedule.MOST_KEPT),
              "The number of snapshots to keep; the oldest of this schedule are deleted first.",
              "24"));

  /** The kernel's limit for one disk (DISK_MAX_PARTS in linux/blkdev.h, less the disk itself). */
  private static final int MOST_PARTITIONS = 255;

  static final LayerType PARTITION =
      new LayerType(
          "partition",
          ProvidedKind.PARTITION,
          List.of(ProvidedKind.DISK),
          "Only a disk has a partition table.",
          Form.of(
              typeKey("partition"),
              over("The disk, as a path below /dev.", "/dev/disk/by-id/virtio-store1"),
              nodes(),
              Key.optional(
                  "size",
                  new Shape.Text(TextRule.SIZE),
                  "all remaining space; the partition must then be the last on its disk",
                  "The partition size, in whole MiB.",
                  "10G"),
              existing(
                  "Whether the partition is already there. Cairn then never changes it, and may add partitions behind the last one of that disk."),
              Key.optional(
                  "number",
                  new Shape.Count(1, MOST_PARTITIONS),
                  "none; required with `existing`",
                  "The number of the existing partition on its disk.",
                  "3")),
          LayerPages.PARTITION,
          (name, over, layer) ->
              Draft.isExisting(layer)
                  ? FieldValues.existing(
                      name,
                      over,
                      layer,
                      new ExistingDevice.Partition(
                          Integer.parseInt(FieldValues.text(layer, "number"))))
                  : new Partition(
                      name, over, FieldValues.nodes(layer), FieldValues.size(layer, "size")));

  static final LayerType BTRFS = fileSystem("btrfs", LayerPages.BTRFS, withSnapshots());
  static final LayerType EXT4 = fileSystem("ext4", LayerPages.EXT4, withoutSnapshots("ext4"));
  static final LayerType XFS = fileSystem("xfs", LayerPages.XFS, withoutSnapshots("xfs"));

  static final LayerType GFS2 =
      new LayerType(
          "gfs2",
          ProvidedKind.SHARED,
          List.of(ProvidedKind.REPLICA),
          "GFS2 needs a block device that its nodes share.",
          Form.of(
                  typeKey("gfs2"),
                  over(
                      "The dual-primary DRBD resource ('primaries: 2') that holds the file system.",
                      "r0"),
                  mount(),
                  options(),
                  BackupGrammar.before("the files are read, on the node that runs the backup"),
                  BackupGrammar.trialOfFiles(),
                  BackupGrammar.ofLayer())
              .elsewhere(
                  "snapshots",
                  "gfs2 has no snapshots, and a snapshot of one replica would miss data cached on the other node; use 'backup'"),
          LayerPages.GFS2,
          LayerGrammar::fileSystem);

  public static final List<LayerType> TYPES =
      Stream.of(
              List.of(PARTITION),
              VolumeGrammar.TYPES,
              List.of(LuksGrammar.LUKS),
              List.of(DrbdGrammar.DRBD, BTRFS, EXT4, XFS, GFS2, ContainerGrammar.LXC),
              VmGrammar.TYPES,
              List.of(GlusterGrammar.GLUSTER),
              ServiceGrammar.TYPES,
              ExportGrammar.TYPES,
              List.of(TimerGrammar.TIMER))
          .flatMap(List::stream)
          .toList();

  private static final Map<String, LayerType> BY_WORD =
      TYPES.stream()
          .flatMap(type -> type.spellings().stream().map(word -> Map.entry(word, type)))
          .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

  private LayerGrammar() {}

  /** The type with that spelling, which must be a known one. */
  static LayerType type(String word) {
    return Optional.ofNullable(BY_WORD.get(word)).orElseThrow();
  }

  private static Form withSnapshots() {
    List<Key> keys = new ArrayList<>(fileSystemForm("btrfs").keys());
    keys.add(snapshots());
    return Form.of(keys.toArray(Key[]::new));
  }

  private static Form withoutSnapshots(String word) {
    return fileSystemForm(word)
        .elsewhere(
            "snapshots",
            word
                + " has no snapshots; declare them for the thin volume (thin) below it, or use btrfs");
  }

  private static LayerType fileSystem(String word, LayerPage page, Form form) {
    return new LayerType(
        word,
        ProvidedKind.FILE_SYSTEM,
        List.of(
            ProvidedKind.DISK,
            ProvidedKind.PARTITION,
            ProvidedKind.ARRAY,
            ProvidedKind.ENCRYPTED,
            ProvidedKind.VOLUME,
            ProvidedKind.THIN,
            ProvidedKind.REPLICA),
        "A file system needs a block device.",
        form,
        page,
        LayerGrammar::fileSystem);
  }

  private static Layer fileSystem(LayerName name, Below over, Value.Fields layer) {
    return new FileSystem(
        name,
        over,
        FieldValues.nodes(layer),
        FileSystemFormat.valueOf(FieldValues.text(layer, "type").toUpperCase(Locale.ROOT)),
        FieldValues.text(layer, "mount"),
        FieldValues.texts(layer, "options"),
        FieldValues.snapshots(layer));
  }

  private static Form fileSystemForm(String word) {
    return Form.of(
        typeKey(word),
        over("The block device: a DRBD resource, volume, array, partition or disk.", "r0"),
        nodes(),
        mount(),
        options(),
        BackupGrammar.before("the backup snapshot is taken, on the node"),
        BackupGrammar.trialOfFiles(),
        BackupGrammar.ofLayer());
  }

  static Key existing(String doc) {
    return Key.optional("existing", new Shape.Flag(), "false", doc, "true");
  }

  static Key mount() {
    return Key.required("mount", new Shape.Text(TextRule.MOUNT), "The mount point.", "/srv/store1");
  }

  static Key options() {
    return Key.optional(
        "options",
        new Shape.ListOf(TextRule.MOUNT_OPTION),
        "the default mount options",
        "Mount options.",
        "[noatime]");
  }

  static Key snapshots() {
    return Key.optional(
        "snapshots",
        new Shape.OneOrMore(SCHEDULE, List.of()),
        "only manual snapshots (`cairn snapshot create`)",
        "Scheduled snapshots. The active node takes them automatically, without Cairn.",
        "{ every: 1h, keep: 24 }");
  }

  static Key yields() {
    return Key.optional(
        YIELDS,
        new Shape.Text(TextRule.LAYER_NAME),
        "none; it runs alongside all other layers",
        "A layer over DRBD that has priority: this layer is stopped on the node where that one is active.",
        "r0");
  }

  static Key typeKey(String word) {
    return Key.required("type", Shape.Choice.of(word), "The type of the layer.", word);
  }

  static Key over(String doc, String example) {
    return Key.required("over", new Shape.Over(Shape.Many.ONE), doc, example);
  }

  static Key overSeveral(String doc, String example) {
    return Key.required("over", new Shape.Over(Shape.Many.SEVERAL), doc, example);
  }

  static Key nodes() {
    return Key.optional(
        "nodes",
        new Shape.ListOf(TextRule.NODE_NAME),
        "all nodes of the layer below; over a disk, all nodes",
        "The nodes to build the layer on.",
        "[node1, node2]");
  }
}
