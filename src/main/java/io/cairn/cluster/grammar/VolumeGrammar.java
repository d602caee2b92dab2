package io.cairn.cluster.grammar;

import static io.cairn.cluster.grammar.LayerGrammar.nodes;
import static io.cairn.cluster.grammar.LayerGrammar.over;
import static io.cairn.cluster.grammar.LayerGrammar.overSeveral;
import static io.cairn.cluster.grammar.LayerGrammar.snapshots;
import static io.cairn.cluster.grammar.LayerGrammar.typeKey;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.graph.Raid;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.storage.AutoExtend;
import io.cairn.graph.storage.ExistingDevice;
import io.cairn.graph.storage.RaidLevel;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The grammar of the RAID and LVM types. */
final class VolumeGrammar {
  private static final Form CACHE =
      Form.of(
          Key.required(
              "on",
              new Shape.Over(Shape.Many.SEVERAL),
              "The physical volumes that hold the cache: in the same group, and faster than those of the volume.",
              "ssd"),
          Key.required("size", new Shape.Text(TextRule.SIZE), "The cache size.", "4G"),
          Key.optional(
              "metadata",
              new Shape.Text(TextRule.SIZE),
              "a thousandth of its size, at least 8 MiB",
              "The size of the cache metadata; dm-cache only.",
              "16M"),
          Key.optional(
              "mode",
              Shape.Choice.of("writethrough", "writeback"),
              "writethrough; dm-writecache supports only writeback",
              "The cache mode. With writethrough a write completes on the slow device too, with writeback in the cache"
                  + " alone. Losing a writeback cache loses data, so it must be on a RAID array.",
              "writethrough"),
          Key.optional(
              "type",
              Shape.Choice.of("dm-cache", "dm-writecache"),
              "dm-cache",
              "dm-cache caches frequently read and written blocks, dm-writecache only writes."
                  + " dm-writecache takes about a sixth of the cache's size in RAM, and needs"
                  + " devices with sectors of 512 bytes.",
              "dm-cache"));

  private static final Form AUTO_EXTEND =
      Form.of(
          Key.required(
              "at",
              new Shape.Text(TextRule.PERCENT),
              "The usage that triggers the extension, 50% or more; 100% disables automatic extension.",
              "70%"),
          Key.required(
              "by",
              new Shape.Text(TextRule.PERCENT),
              "The amount to extend by, as a percentage of the pool's size.",
              "20%"));

  static final LayerType GROUP =
      new LayerType(
          "vg",
          ProvidedKind.GROUP,
          List.of(
              ProvidedKind.DISK,
              ProvidedKind.PARTITION,
              ProvidedKind.ARRAY,
              ProvidedKind.ENCRYPTED,
              ProvidedKind.VOLUME,
              ProvidedKind.THIN,
              ProvidedKind.REPLICA),
          "A physical volume is a block device.",
          Form.of(
                  typeKey("vg"),
                  overSeveral(
                      "The physical volumes: one device or a list. With `existing`, only `on` and `cache` need it.",
                      "[hdd, ssd]"),
                  nodes(),
                  LayerGrammar.existing(
                      "Whether the volume group is already there, such as the system's. Cairn manages its own logical volumes in it, and changes nothing else."))
              .instead("over", "existing"),
          VolumePages.GROUP,
          (name, over, layer) ->
              new VolumeGroup(name, over, FieldValues.nodes(layer), Draft.isExisting(layer)));

  static final LayerType VOLUME =
      new LayerType(
          "lv",
          ProvidedKind.VOLUME,
          List.of(ProvidedKind.GROUP),
          "A logical volume is allocated from a volume group.",
          Form.of(
                  typeKey("lv"),
                  over("The volume group.", "VG1"),
                  nodes(),
                  on(),
                  size(),
                  Key.optional(
                      "cache",
                      new Shape.Fields(CACHE),
                      "none",
                      "A cache on a faster device.",
                      "{ on: ssd, size: 4G }"),
                  was(),
                  BackupGrammar.ofLayer(),
                  LayerGrammar.existing(
                      "Whether the logical volume is already there, in an existing volume group. Cairn then never changes it, and it takes no `size`."))
              .instead("size", "existing")
              .elsewhere(
                  "snapshots",
                  "a snapshot of a thick volume needs as much space again, and slows every write; use a thin volume (thin), or"
                      + " 'cairn snapshot create'"),
          VolumePages.VOLUME,
          (name, over, layer) ->
              Draft.isExisting(layer)
                  ? FieldValues.existing(name, over, layer, new ExistingDevice.Volume())
                  : VolumeBuilder.volume(name, over, layer));

  static final LayerType POOL =
      new LayerType(
          "thinpool",
          ProvidedKind.POOL,
          List.of(ProvidedKind.GROUP),
          "A thin pool is allocated from a volume group.",
          Form.of(
                  typeKey("thinpool"),
                  over("The volume group.", "VG1"),
                  nodes(),
                  on(),
                  size(),
                  Key.optional(
                      "metadata",
                      new Shape.Text(TextRule.SIZE),
                      "64 bytes for each chunk, at least 2 MiB",
                      "The size of the pool metadata.",
                      "128M"),
                  Key.optional(
                      "chunk",
                      new Shape.Text(TextRule.SIZE),
                      "64 KiB, or more if the metadata would otherwise exceed 128 MiB",
                      "The chunk size: the pool's unit of allocation.",
                      "64K"),
                  Key.optional(
                      "autoextend",
                      new Shape.Fields(AUTO_EXTEND),
                      "at " + AutoExtend.DEFAULT.at() + " by " + AutoExtend.DEFAULT.by(),
                      "Automatic extension of the pool from the volume group's free space.",
                      "{ at: 70%, by: 20% }"),
                  was())
              .elsewhere("snapshots", "declare them for the thin volumes over it"),
          VolumePages.POOL,
          VolumeBuilder::pool);

  static final LayerType THIN =
      new LayerType(
          "thin",
          ProvidedKind.THIN,
          List.of(ProvidedKind.POOL),
          "A thin volume is allocated from a thin pool.",
          Form.of(
              typeKey("thin"),
              over("The thin pool.", "pool"),
              nodes(),
              Key.required(
                  "size",
                  new Shape.Text(TextRule.SIZE),
                  "The virtual size; only written blocks use space in the pool.",
                  "8G"),
              snapshots(),
              was(),
              BackupGrammar.ofLayer()),
          VolumePages.THIN,
          VolumeBuilder::thin);

  static final List<LayerType> TYPES =
      Stream.concat(
              Arrays.stream(RaidLevel.values()).map(VolumeGrammar::array),
              Stream.of(GROUP, VOLUME, POOL, THIN))
          .toList();

  private VolumeGrammar() {}

  private static LayerType array(RaidLevel level) {
    return new LayerType(
        level.word(),
        ProvidedKind.ARRAY,
        List.of(ProvidedKind.DISK, ProvidedKind.PARTITION, ProvidedKind.VOLUME),
        "The members of an array are disks, partitions or volumes.",
        Form.of(
                typeKey(level.word()),
                overSeveral(
                    "The member devices, at least "
                        + level.leastMembers()
                        + ", ideally of equal size. Optional with `existing`.",
                    VolumePages.members(level)),
                nodes(),
                LayerGrammar.existing(
                    "Whether the array is already there: /dev/md0 for a layer `md0`, /dev/md/home for a layer `home`. Cairn then never changes it. A new array `md0` is /dev/md/cairn-md0, and the kernel picks its number."))
            .instead("over", "existing"),
        VolumePages.array(level),
        (name, over, layer) ->
            Draft.isExisting(layer)
                ? FieldValues.existing(name, over, layer, new ExistingDevice.Array(level))
                : new Raid(name, over, FieldValues.nodes(layer), level));
  }

  private static Key was() {
    return Key.optional(
        "was",
        new Shape.Text(TextRule.LAYER_NAME),
        "no rename",
        "The previous name: `apply` renames a volume that still has it. Remove the key once the rename is done on all nodes.",
        "old");
  }

  private static Key on() {
    return Key.optional(
        "on",
        new Shape.Over(Shape.Many.SEVERAL),
        "any of the group's physical volumes",
        "The physical volumes to allocate from, named as in the group's `over`.",
        "hdd");
  }

  private static Key size() {
    return Key.required(
        "size",
        new Shape.Text(TextRule.VOLUME_SIZE),
        "The size, rounded to whole extents of 4 MiB. A percentage refers to the group's free space after all"
            + " fixed-size volumes are allocated.",
        "10G");
  }
}
