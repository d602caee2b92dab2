package io.cairn.engine.disk;

import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;

/** The partitioning commands and guards for one disk. */
record DiskCommands(DevicePath disk) {
  /** Reserved for the backup GPT, in 512-byte sectors; it takes five sectors on a 4 KiB disk. */
  static final int END = 40;

  private String quoted() {
    return Shell.quote(disk.text());
  }

  /** A new table with its first partition. */
  Command first(Partition layer) {
    String freeSectors =
        "$((($(blockdev --getsz %s) - %d) / 2048 * 2048 - 2048))".formatted(quoted(), END);
    return sfdisk("start=2048 room=" + freeSectors, layer, "", "label: gpt\n");
  }

  /**
   * Adds a partition in the largest free range, aligned to 1 MiB. The other partitions may be in
   * use, so the kernel does not reread the table; partx(8) adds the new partition.
   */
  Command further(Partition layer) {
    String place =
        """
        start=0 room=0 free=2048
        while read -r from size; do
          [ -n "$from" ] || { echo "the partition table could not be read" >&2; exit 1; }
          [ $((from - free)) -le "$room" ] || { start=$free room=$((from - free)); }
          free=$(((from + size + 2047) / 2048 * 2048))
        done <<CAIRN_PARTS
        $(partx --raw --noheadings --output START,SECTORS -- %1$s | sort --numeric-sort)
        $((($(blockdev --getsz %1$s) - %2$d) / 2048 * 2048)) 0
        CAIRN_PARTS\
        """
            .formatted(quoted(), END);
    return sfdisk(place, layer, " --append --no-reread --no-tell-kernel", "");
  }

  Command tellKernel() {
    return Command.exec("partx", "--update", "--", disk.text());
  }

  /**
   * Gives start and size in the disk's own sectors, which sfdisk(8) takes literally. It rounds
   * defaults and numbers with a unit to the optimal I/O size, which on a RAID controller need not
   * be a whole MiB. Wipes nothing, because only the start of the disk was proven blank.
   */
  private Command sfdisk(String place, Partition layer, String options, String label) {
    return Command.script(
        Script.of(
                """
                @findFreeSpace@
                size=@sectors@
                [ "$size" -gt 0 ] && [ "$size" -le "$room" ] || { echo "only $room sectors are free" >&2; exit 1; }
                sector=$(blockdev --getss @disk@)
                sfdisk --quiet --lock=yes --wipe=never --wipe-partitions=never@options@ -- @disk@ <<CAIRN_TABLE
                @tableHeader@start=$((start * 512 / sector)), size=$((size * 512 / sector)), type=linux, name="@name@"
                CAIRN_TABLE\
                """)
            .withShell("disk", quoted())
            .withShell("findFreeSpace", place)
            .withShell(
                "sectors",
                layer
                    .size()
                    .map(size -> Long.toString(new Size(DiskView.whole(size)).sectors()))
                    .orElse("$((room / 2048 * 2048))"))
            .withShell("options", options)
            .withShell("tableHeader", label)
            .withShell("name", PartitionName.of(layer))
            .text());
  }

  /**
   * Moves the end of a partition, which may be in use, to an exact sector. sfdisk(8) keeps its
   * start, type, name and ID, writes both GPT headers (the backup at the current end of the disk),
   * and refuses to overlap another partition. partx(8) informs the kernel.
   */
  Command grow(Partition layer, Size size) {
    return Command.script(
        """
        part=$(readlink --canonicalize %2$s)
        number=$(cat /sys/class/block/"${part##*/}"/partition)
        echo "size=$((%3$d / $(blockdev --getss %1$s)))" | sfdisk --quiet --lock=yes --wipe=never --wipe-partitions=never --no-reread --no-tell-kernel --partno "$number" -- %1$s
        partx --update --nr "$number" -- %1$s\
        """
            .formatted(quoted(), Shell.quote(PartitionName.device(layer).text()), size.bytes()));
  }

  /** The partition has this start and size, and no other partition starts before {@code until}. */
  Guard isAlone(Partition layer, Size start, Size size, Size until) {
    return Guard.that(
        "%s is a partition on %s of size %s, followed by free space up to %s"
            .formatted(layer.name(), disk, size, until),
        Script.of(
                """
                part=$(readlink --canonicalize @partition@)
                disk=$(readlink --canonicalize @disk@)
                on=/sys/class/block/${disk##*/}
                seen=$(cat "$on/${part##*/}/start" "$on/${part##*/}/size" | tr '\\n' ' ')
                [ "$seen" = '@start@ @sectors@ ' ] || { echo "start and size of $part, in sectors: $seen"; exit 1; }
                for other in "$on"/*/start; do
                  at=$(cat "$other")
                  [ "$at" -le @start@ ] || [ "$at" -ge @until@ ] || { echo "another partition starts at sector $at: $other"; exit 1; }
                done\
                """)
            .with("partition", PartitionName.device(layer).text())
            .withShell("disk", quoted())
            .withShell("start", start.sectors())
            .withShell("sectors", size.sectors())
            .withShell("until", until.sectors())
            .text());
  }

  /** Deletes a partition, and the partition table with the last one. */
  Command delete(Partition layer) {
    return Command.script(
        """
        part=$(readlink --canonicalize %2$s)
        number=$(cat /sys/class/block/"${part##*/}"/partition)
        wipefs --quiet --all -- "$part"
        if [ "$(lsblk --noheadings --raw --output TYPE -- %1$s | grep --count '^part$')" = 1 ]; then
          wipefs --quiet --all -- %1$s
          # before the first partition: the table's entries, which would not look blank
          %3$s
          partx --delete -- %1$s 2>/dev/null || true
        else
          sfdisk --quiet --lock=yes --no-reread --no-tell-kernel --delete -- %1$s "$number"
          partx --delete --nr "$number" -- %1$s
        fi\
        """
            .formatted(
                quoted(),
                Shell.quote(PartitionName.device(layer).text()),
                BlankDevice.zeroBeginning(disk).toShell()));
  }

  Guard isDisk(Size size) {
    return BlankDevice.isOfSize(disk, "a disk", size);
  }

  Guard isBlank() {
    return BlankDevice.isBlank(disk);
  }

  /** Neither the disk nor its partitions are mounted or held by another device. */
  Guard isUnused() {
    return BlankDevice.isUnused(disk);
  }

  /** The partitions on the disk are those that Cairn created, and no others. */
  Guard holdsOnly(List<String> names) {
    String expected = names.stream().sorted().collect(Collectors.joining(" "));
    return Guard.that(
        disk + " has only the partitions " + expected,
        """
        [ "$(blkid --probe --match-tag PTTYPE --output value -- %1$s)" = gpt ]
        names=$(lsblk --noheadings --raw --output TYPE,PARTLABEL -- %1$s | sed -n 's/^part //p' | sort | tr '\\n' ' ')
        [ "${names%% }" = %2$s ] || { echo "found: $names"; exit 1; }\
        """
            .formatted(quoted(), Shell.quote(expected)));
  }

  /** The partition is on this disk, at a multiple of 1 MiB, of the declared size. */
  Guard isMade(Partition layer) {
    String size =
        layer
            .size()
            .map(
                s ->
                    "\n[ \"$(blockdev --getsize64 \"$part\")\" = %d ]".formatted(DiskView.whole(s)))
            .orElse("");
    return Guard.that(
        layer.name() + " is a partition of " + disk + ", aligned and of the declared size",
        """
        part=$(readlink --canonicalize %1$s)
        disk=$(readlink --canonicalize %2$s)
        [ -e /sys/class/block/"${disk##*/}/${part##*/}"/partition ] || { echo "the name resolves to $part"; exit 1; }
        start=$(cat /sys/class/block/"${part##*/}"/start)
        [ $((start * 512 %% 1048576)) = 0 ] || { echo "the partition starts at sector $start"; exit 1; }%3$s\
        """
            .formatted(Shell.quote(PartitionName.device(layer).text()), quoted(), size));
  }

  /** The partition is not mounted or held by another device. */
  static Guard isIdle(Partition layer) {
    return Guard.that(
        layer.name() + " is not in use",
        """
        part=$(readlink --canonicalize %s)
        ! findmnt --noheadings --source "$part" || exit 1
        holders=$(ls /sys/class/block/"${part##*/}"/holders)
        [ -z "$holders" ] || { echo "held by $holders"; exit 1; }\
        """
            .formatted(Shell.quote(PartitionName.device(layer).text())));
  }

  static Guard isGone(Partition layer) {
    return Guard.that(
        layer.name() + " no longer exists",
        "[ ! -e " + Shell.quote(PartitionName.device(layer).text()) + " ]");
  }
}
