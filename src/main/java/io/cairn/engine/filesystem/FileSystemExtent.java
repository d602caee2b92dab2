package io.cairn.engine.filesystem;

import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Volume;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The current and the minimum size of a file system.
 *
 * @param now the current size; empty if unknown
 * @param least the minimum size; empty if the file system reported none, or was not asked because
 *     it is smaller than declared
 */
record FileSystemExtent(Optional<Size> now, Optional<Size> least) {
  private static final String NUMBER = "[1-9]\\d{0,17}";

  /** The kernel's minimum (fs/btrfs/ioctl.c, btrfs_ioctl_resize). */
  static final Size LEAST_BTRFS = Size.mebibytes(256);

  static FileSystemExtent of(FileSystem layer, FileSystemFacts facts) {
    return new FileSystemExtent(number(layer, facts, "size"), number(layer, facts, "least"));
  }

  private static Optional<Size> number(FileSystem layer, FileSystemFacts facts, String word) {
    return Optional.of(facts.unit(layer.name(), word))
        .filter(text -> text.matches(NUMBER))
        .map(text -> new Size(Long.parseLong(text)));
  }

  /** Whether the file system fits on a device of that size without shrinking. */
  boolean isWithin(Size device) {
    return now.filter(size -> size.compareTo(device) <= 0).isPresent();
  }

  /**
   * The smallest acceptable size: the minimum plus a tenth, for estimation errors and working
   * space.
   */
  Optional<Size> wanted(FileSystem layer) {
    return least
        .map(size -> new Size(size.bytes() + size.bytes() / 10))
        .map(
            size ->
                switch (layer.format()) {
                  case EXT4, GFS2, XFS -> size;
                  case BTRFS -> size.compareTo(LEAST_BTRFS) > 0 ? size : LEAST_BTRFS;
                });
  }

  /** The reason for {@link #wanted}, in words. */
  String reason(FileSystem layer) {
    return layer.format() == FileSystemFormat.BTRFS
            && wanted(layer).equals(Optional.of(LEAST_BTRFS))
        ? "the kernel's minimum size for Btrfs"
        : least.map(FileSystemExtent::rounded).map(Size::toString).orElse("an unknown amount")
            + " of data and metadata, plus 10 %";
  }

  /** Rounds up to whole MiB, for messages. */
  static Size rounded(Size size) {
    return Size.mebibytes(Math.ceilDiv(size.bytes(), Size.mebibytes(1).bytes()));
  }

  /**
   * The probe fragment for a volume that is larger than declared. It prints {@code least BYTES},
   * and {@code size BYTES} for an unmounted file system.
   */
  static String measure(FileSystem layer, NodeName node, Cluster cluster) {
    Layer lower = cluster.lowerLayers(layer).stream().findFirst().orElse(layer);
    if (lower instanceof Drbd resource && resource.pair().isPresent()) {
      LayerName pair = resource.pair().get().lower();
      return cluster.nodesOf(cluster.layer(pair)).contains(node)
          ? measureBelow(layer, resource.name(), pair)
          : "";
    }
    Optional<Layer> below =
        cluster.below(layer, node) instanceof Below.OnLayer(var name)
            ? Optional.of(cluster.layer(name))
            : Optional.empty();
    Optional<Size> declared = below.flatMap(FileSystemExtent::declared);
    Optional<DevicePath> device =
        declared.flatMap(_ -> DeviceNames.of(below.orElseThrow(), node, cluster));
    if (device.isEmpty()
        || layer.format() == FileSystemFormat.XFS
        || layer.format() == FileSystemFormat.GFS2) {
      return "";
    }
    String path = Shell.quote(device.get().text());
    return Script.of(
            """

            if [ "$(blockdev --getsize64 @device@ 2>/dev/null || echo 0)" -gt @declaredBytes@ ]; then
              mountpoint --quiet -- "$path" || printf 'size %s\\n' "$(@printSize@)"
              printf 'least %s\\n' "$(@printMinimum@)"
            fi""")
        .withShell("device", path)
        .withShell("declaredBytes", declared.get().bytes())
        .withShell("printSize", size(layer, path))
        .withShell("printMinimum", least(layer, path))
        .text();
  }

  /**
   * Measures the file system on the lower resource, while the stacked one is not up and may not be
   * inserted yet.
   */
  private static String measureBelow(FileSystem layer, LayerName upper, LayerName pair) {
    String least = least(layer, "\"$lower\"");
    return Script.of(
            """

            upper=$(drbdadm sh-dev @upper@ 2> /dev/null) || upper=
            lower=$(drbdadm sh-dev @lower@ 2> /dev/null) || lower=
            { read -r sectors < "/sys/block/${upper#/dev/}/size"; } 2> /dev/null || sectors=0
            if [ "$sectors" = 0 ] && [ -b "$lower" ] && ( : < "$lower" ) 2> /dev/null; then
              mountpoint --quiet -- "$path" || printf 'size %s\\n' "$(@printSize@)"
              @reportMinimum@
            fi""")
        .withShell("upper", upper)
        .withShell("lower", pair)
        .withShell("printSize", size(layer, "\"$lower\""))
        .withShell(
            "reportMinimum", least.isEmpty() ? ":" : "printf 'least %s\\n' \"$(" + least + ")\"")
        .text();
  }

  private static Optional<Size> declared(Layer lower) {
    return lower instanceof Volume
        ? lower.fixedSize().map(bytes -> Extents.holding(bytes).size())
        : Optional.empty();
  }

  private static String size(FileSystem layer, String device) {
    return switch (layer.format()) {
      case EXT4 -> ext4Size(device);
      case BTRFS ->
          "btrfs inspect-internal dump-super %s 2> /dev/null | awk '/^total_bytes/ { print $2 }'"
              .formatted(device);
      case GFS2 -> "";
      // xfs_db(8), read-only
      case XFS ->
          "xfs_db -r -c 'sb 0' -c 'print dblocks blocksize' %s 2> /dev/null | awk '{ v[NR] = $3 } END { printf \"%%.0f\\n\", v[1] * v[2] }'"
              .formatted(device);
    };
  }

  /** Avoids mawk's print, which shows numbers over 31 bits in rounded exponent notation. */
  static String ext4Size(String device) {
    return "dumpe2fs -h "
        + device
        + " 2> /dev/null | awk '/^Block count:/ { n = $3 } /^Block size:/ { s = $3 } END { printf \"%.0f\\n\", n * s }'";
  }

  private static String least(FileSystem layer, String device) {
    return switch (layer.format()) {
      // in blocks (resize2fs(8), -P); read-only, and works while mounted
      case EXT4 ->
          "blocks=$(resize2fs -P %1$s 2> /dev/null | sed -n 's/^Estimated minimum size.*: *//p'); dumpe2fs -h %1$s 2> /dev/null | awk -v n=\"$blocks\" '/^Block size:/ { printf \"%%.0f\\n\", n * $3 }'"
              .formatted(device);
      // includes the second copies of duplicated data (btrfs-filesystem(8), usage)
      case BTRFS ->
          "btrfs filesystem usage -b \"$path\" 2> /dev/null | awk '$1 == \"Used:\" { print $2; exit }'";
      case GFS2, XFS -> "";
    };
  }

  /** The file system on the device reports at most that size. */
  static Guard isWithin(FileSystem layer, DevicePath device, Size size) {
    return Guard.that(
        "the file system on " + device + " uses at most " + size,
        switch (layer.format()) {
          case EXT4 ->
              """
              set -- $(dumpe2fs -h %1$s 2> /dev/null | awk -F ': *' '/^Block count:/ { n = $2 } /^Block size:/ { s = $2 } /^Filesystem state:/ { t = $2 } END { printf "%%.0f %%s\\n", n * s, t }')
              [ "$1" -gt 0 ] || { echo 'the size of the file system cannot be read'; exit 1; }
              [ "$1" -le %2$d ] || { echo "the file system size is $1 bytes"; exit 1; }
              case $* in *error*) echo "the file system has errors and needs e2fsck: $*"; exit 1 ;; esac"""
                  .formatted(Shell.quote(device.text()), size.bytes());
          case BTRFS ->
              """
              set -- $(btrfs inspect-internal dump-super %1$s | awk '$1 == "num_devices" { n = $2 } $1 == "total_bytes" { t = $2 } $1 == "dev_item.total_bytes" { d = $2 } END { print n + 0, t + 0 == 0 ? 0 : t, d + 0 == 0 ? 0 : d }')
              [ "$1" = 1 ] || { echo "the file system spans $1 devices"; exit 1; }
              [ "$2" -gt 0 ] && [ "$3" -gt 0 ] || { echo 'the size of the file system cannot be read'; exit 1; }
              [ "$2" -le %2$d ] && [ "$3" -le %2$d ] || { echo "the file system size is $2 bytes, $3 on this device"; exit 1; }"""
                  .formatted(Shell.quote(device.text()), size.bytes());
          case GFS2 ->
              throw new IllegalStateException(
                  "This is a bug in Cairn: a gfs2 made to fit " + device);
          case XFS ->
              """
              takes=$(%s)
              [ "$takes" -gt 0 ] || { echo 'the size of the file system cannot be read'; exit 1; }
              [ "$takes" -le %d ] || { echo "the file system size is $takes bytes"; exit 1; }"""
                  .formatted(size(layer, Shell.quote(device.text())), size.bytes());
        });
  }
}
