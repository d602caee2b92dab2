package io.cairn.contract.step;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.LayerTraits;
import io.cairn.graph.Manual;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.Optional;

/**
 * The guards that a device is the intended one, unused and blank, and the commands that blank it;
 * shared by every engine that takes over a device.
 *
 * <p>Blank is without a signature that wipefs(8) or blkid(8) knows, and zero in its first MiB:
 * plain dm-crypt, a database's raw volume or a program's own format have no signature, but hardly
 * anything leaves its first MiB zero.
 */
public final class BlankDevice {
  private BlankDevice() {}

  /** Whether a device may hold data that predates Cairn. */
  public static boolean isToBeProven(Below.Backing device, Cluster cluster) {
    return switch (device) {
      case Below.OnDisk _ -> true;
      case Below.OnLayer(var lower) -> LayerTraits.mayHoldForeignData(cluster.layer(lower));
    };
  }

  /** Probes the device's first MiB; the path may be empty if it is not known. */
  public static Probe probe(String path) {
    // cmp(1): 0 for the same, 1 for a difference, 2 for trouble
    return new Probe(
        name(path),
        "[ -b %1$s ] || exit 3; cmp --bytes=1048576 %1$s /dev/zero".formatted(Shell.quote(path)));
  }

  private static String name(String path) {
    return "begins:" + path;
  }

  /**
   * The content at the start of the device, as in {@code data without a signature in its first
   * MiB}; empty if that is all zeros, or the device does not exist or was not probed.
   */
  public static Optional<String> seen(NodeFacts facts, DevicePath device) {
    return facts
        .reply(name(device.text()))
        .flatMap(
            reply ->
                switch (reply.exit()) {
                  case 0, 3 -> Optional.empty();
                  case 1 -> Optional.of("data without a signature in its first MiB");
                  default -> Optional.of("an unreadable first MiB: " + reply.err().strip());
                });
  }

  /** Whether the probe failed to read the start of the device. */
  public static boolean isUnreadable(NodeFacts facts, DevicePath device) {
    return facts.reply(name(device.text())).filter(reply -> reply.exit() == 2).isPresent();
  }

  /** The device exists, and has the same size as at planning time. */
  public static Guard isOfSize(DevicePath device, String noun, Size size) {
    return Guard.that(
        device + " is " + noun + " of " + size.bytes() + " bytes",
        "[ -b %1$s ]\n[ \"$(blockdev --getsize64 %1$s)\" = %2$s ]"
            .formatted(Shell.quote(device.text()), size.bytes()));
  }

  /** The device has no signature, according to both wipefs(8) and blkid(8). */
  public static Guard isBlank(DevicePath device) {
    return Guard.that(
        device + " is blank",
        """
        found=$(wipefs --no-act --noheadings --output TYPE,LABEL,UUID -- %1$s)
        [ -z "$found" ] || { echo "found: $found"; exit 1; }
        blkid --probe --output full -- %1$s > /dev/null || [ $? = 2 ] || { echo "blkid failed, or found conflicting signatures"; exit 1; }"""
            .formatted(Shell.quote(device.text())));
  }

  /** Nothing mounts the device or is stacked on it, partitions included. */
  public static Guard isUnused(DevicePath device) {
    return Guard.that(
        device + " is not in use",
        """
        users=$(lsblk --noheadings --raw --paths --output NAME,TYPE,MOUNTPOINTS -- %1$s | tail -n +2)
        [ -z "$users" ] || { echo "used by $users"; exit 1; }
        ! findmnt --noheadings --source "$(readlink --canonicalize %1$s)" || exit 1"""
            .formatted(Shell.quote(device.text())));
  }

  /** The first MiB, where most formats have their header, is all zeros. */
  public static Guard isZeroAtItsBeginning(DevicePath device) {
    return Guard.that(
        device + " begins with zeros",
        "cmp --bytes=1048576 %s /dev/zero".formatted(Shell.quote(device.text())));
  }

  /** The fix for a device that holds data. It never offers a command that destroys that data. */
  public static String advice(NodeName node, DevicePath device) {
    return "Name another device in the cluster file, or see "
        + Manual.DISK_WITH_DATA
        + ". To list the contents of this one, on "
        + node
        + ":\n  lsblk --fs "
        + device;
  }

  /** Zeros the first MiB, where a superblock's remains may be. */
  public static Command zeroBeginning(DevicePath device) {
    return Command.script(
        "dd if=/dev/zero of=%s bs=1M count=1 oflag=direct conv=notrunc status=none"
            .formatted(Shell.quote(device.text())));
  }

  /** Zeros the whole device if it supports that (blkdiscard(8)), else its first and last 16 MiB. */
  public static Command zero(DevicePath disk) {
    return Command.script(
        """
        disk=%s
        queue=$(readlink -f "/sys/class/block/$(basename "$(readlink -f "$disk")")")
        [ -d "$queue/queue" ] || queue=${queue%%/*}
        own=$(cat "$queue/queue/write_zeroes_max_bytes" 2>/dev/null) || own=0
        size=$(blockdev --getsize64 "$disk")
        edge=16777216
        [ "$size" -gt "$edge" ] || edge=$size
        if [ "$own" -eq 0 ] || ! blkdiscard --zeroout "$disk"; then
          for at in 0 $((size - edge)); do
            dd if=/dev/zero of="$disk" bs=1M count="$edge" seek="$at" \
              iflag=count_bytes oflag=direct,seek_bytes conv=notrunc status=none
          done
        fi
        sync "$disk\"
        """
            .formatted(disk));
  }
}
