package io.cairn.engine.disk;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Script;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The commands and guards for a disk that also has the administrator's partitions. They name one
 * partition to the kernel: {@code partx --update} would remove and add every idle one, and udev
 * would then assemble and activate its contents.
 */
record SharedDiskCommands(DevicePath disk) {
  private Script script(String template) {
    return Script.of(template).with("disk", disk);
  }

  /** Adds the partition behind the last one; completes an interrupted run. */
  List<Command> append(Partition layer) {
    Command write =
        Command.script(
            Script.resource(SharedDiskCommands.class, "append-partition.sh")
                .withoutFinalNewline()
                .with("disk", disk)
                .with("name", PartitionName.of(layer))
                .with("type", PartitionTable.OWN_TYPE)
                .with("sectors", layer.size().map(DiskView::whole).orElse(0L) / 512)
                .with("backupTable", DiskCommands.END)
                .text());
    return List.of(keepingBootFlag(write), Command.SETTLE, tellKernel(layer), Command.SETTLE);
  }

  /**
   * udev has the kernel reread the table of a disk that is not in use; then nothing is left to do.
   */
  private Command tellKernel(Partition layer) {
    return Command.script(
        script(
                """
                number=$(partx --raw --noheadings --output NR,NAME -- @disk@ | awk -v name=@name@ '$2 == name { print $1 }')
                [ -b @device@ ] || partx --add --nr "$number" -- @disk@""")
            .with("name", PartitionName.of(layer))
            .with("device", PartitionName.device(layer))
            .text());
  }

  /** The kernel goes first, because it refuses to remove an open partition. No data is erased. */
  List<Command> delete(PartitionTable.Entry entry) {
    return List.of(
        Command.exec("partx", "--delete", "--nr", entry.number(), "--", disk.text()),
        keepingBootFlag(
            Command.exec(
                "sfdisk",
                "--quiet",
                "--lock=yes",
                "--wipe=never",
                "--no-reread",
                "--no-tell-kernel",
                "--delete",
                "--",
                disk.text(),
                entry.number())),
        Command.SETTLE);
  }

  /**
   * sfdisk keeps the boot code, but clears the boot flag of the protective MBR (libfdisk, gpt.c,
   * {@code gpt_write_pmbr}). Some BIOSes do not boot without that flag (parted(8), {@code
   * pmbr_boot}). It is set again even after a failure or a signal: the next run could not know it.
   */
  Command keepingBootFlag(Command write) {
    return Command.script(
        script(
                """
                (
                flag=$(od -An -tx1 -j446 -N1 @disk@)
                set_flag() { printf '\\200' | dd of=@disk@ bs=1 seek=446 conv=notrunc,fsync status=none; }
                [ "$flag" != ' 80' ] || trap set_flag EXIT
                trap 'exit 1' HUP INT PIPE TERM
                @write@
                )""")
            .withShell("write", write.toShell())
            .text());
  }

  /** The table is a GPT, and has every entry that the survey saw, except perhaps Cairn's own. */
  Guard hasForeignEntries(PartitionTable table) {
    String expected =
        table.entries().stream()
            .filter(entry -> !entry.isOwn())
            .map(entry -> "gpt " + entry.number() + " " + entry.type() + " " + entry.name() + ";")
            .collect(Collectors.joining());
    return Guard.that(
        "the other partitions of " + disk + " are those that the plan saw",
        script(
                """
                seen=$(partx --raw --noheadings --output SCHEME,NR,TYPE,NAME -- @disk@ | awk '$3 != "@type@" { printf "%s;", $0 }')
                [ "$seen" = @expected@ ] || { echo "found: $seen"; exit 1; }""")
            .with("type", PartitionTable.OWN_TYPE)
            .with("expected", expected)
            .text());
  }

  /** The partition of that number has that name, and Cairn's partition type. */
  Guard isOwn(PartitionTable.Entry entry) {
    return Guard.that(
        "partition "
            + entry.number()
            + " of "
            + disk
            + " is "
            + entry.name()
            + ", and was created by Cairn",
        script(
                """
                seen=$(partx --raw --noheadings --output TYPE,NAME --nr @number@ -- @disk@)
                [ "$seen" = @expected@ ] || { echo "found: $seen"; exit 1; }""")
            .with("number", entry.number())
            .with("expected", PartitionTable.OWN_TYPE + " " + entry.name())
            .text());
  }
}
