package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The online growth of a mounted file system whose device is, or will be, larger (resize2fs(8),
 * xfs_growfs(8), btrfs-filesystem(8), gfs2_grow(8)). Only ext4 could grow while unmounted.
 */
record FileSystemGrowth(FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {

  /**
   * The space that a file system may leave unused at the end of its device. ext4 drops a last block
   * group that is too small for its own tables (about 1,700 blocks of 4 KiB), and XFS a last
   * allocation group of under 64 blocks. GFS2 adds no resource group of under 32 MiB, and does not
   * count the bitmaps of its resource groups, 4 blocks in 64,000 (mkfs.gfs2(8), -r; seen with
   * gfs2-utils 3.5.0).
   */
  private Size slack(Size device) {
    return layer.format() == FileSystemFormat.GFS2
        ? new Size(Size.mebibytes(40).bytes() + device.bytes() / 1000)
        : Size.mebibytes(8);
  }

  /** A command that prints the device mounted at the layer's mount point, if any. */
  static String source(FileSystem layer) {
    return source(Shell.quote(layer.mount()));
  }

  /** The same for the mount point in that shell word. */
  static String source(String mountPoint) {
    return "findmnt --noheadings --nofsroot --first-only --output SOURCE --mountpoint "
        + mountPoint;
  }

  /**
   * The probe fragment that prints {@code size BYTES} for the file system mounted from {@code
   * $source}.
   */
  static String measure(FileSystem layer) {
    return "printf 'size %s\\n' \"$(" + bytes(layer, "\"$source\"") + ")\"";
  }

  private static String bytes(FileSystem layer, String device) {
    String path = Shell.quote(layer.mount());
    return switch (layer.format()) {
      case EXT4 -> FileSystemExtent.ext4Size(device);
      case XFS ->
          "xfs_info "
              + path
              + " 2> /dev/null | sed -n 's/^data .*bsize=\\([0-9]*\\) *blocks=\\([0-9]*\\),.*/\\1 \\2/p'"
              + " | awk '{ printf \"%.0f\\n\", $1 * $2 }'";
      case BTRFS ->
          "btrfs inspect-internal dump-super "
              + device
              + " 2> /dev/null | awk '/^total_bytes/ { print $2 }'";
      // excludes the overhead of the resource groups
      case GFS2 ->
          "stat --file-system --format='%b %S' -- "
              + path
              + " 2> /dev/null | awk '{ printf \"%.0f\\n\", $1 * $2 }'";
    };
  }

  private Optional<Size> now() {
    return FileSystemExtent.of(layer, facts).now();
  }

  private Optional<Size> device() {
    return context.sizeGrown(context.cluster().below(layer, node), node);
  }

  /** The growth step; empty unless the gain exceeds {@link #slack}. */
  Optional<Step> step() {
    return now()
        .flatMap(
            has ->
                device()
                    .filter(size -> size.bytes() - has.bytes() > slack(size).bytes())
                    .map(size -> step(has, size)));
  }

  private Step step(Size has, Size device) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    return Step.layer(layer.name(), "grow", node)
        .says(
            "Extend file system %s from %s to the device size of %s"
                .formatted(layer.name(), has.beside(device), device.beside(has)),
            guards.device() + " is or will be larger than the file system")
        .mark(PlanSymbol.CHANGE)
        .guard(guards.isMounted())
        .runs(grow(guards))
        .check(
            Guard.that(
                "the file system is at most " + slack(device) + " smaller than its device",
                """
                size=$(%s)
                device=$(blockdev --getsize64 %s)
                [ $((device - size)) -le %d ] || { echo "the file system has $size bytes, the device $device"; exit 1; }"""
                    .formatted(
                        bytes(layer, "\"$(" + source(layer) + ")\""),
                        Shell.quote(guards.device().text()),
                        slack(device).bytes())))
        .needs(context.belowGrown(layer, node))
        .needs(Condition.active(layer.name(), node))
        .provides(Condition.grown(layer.name(), node))
        .build();
  }

  private Command grow(FileSystemGuards guards) {
    return switch (layer.format()) {
      case EXT4 -> Command.exec("resize2fs", "--", guards.device().text());
      case XFS -> Command.exec("xfs_growfs", "-d", "--", layer.mount());
      case BTRFS -> Command.exec("btrfs", "filesystem", "resize", "max", layer.mount());
      case GFS2 -> Command.exec("gfs2_grow", layer.mount());
    };
  }
}
