package io.cairn.engine.raid;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The mdadm commands for one array on one node. */
record RaidCommands(RaidView view) {
  /** The file that keeps the array's UUID, which is unknown before creation. */
  static String identity(RaidView view) {
    return "/var/lib/cairn/raid/" + view.layer().name();
  }

  private String local() {
    return "/dev/md/" + view.localName();
  }

  /**
   * Creates the array. mdadm(8) asks if member sizes differ by over 1 %, or if members seem to hold
   * data. The plan has warned about the first, and a guard has just excluded the second.
   */
  Command create(Evenness evenness) {
    List<String> argv =
        new ArrayList<>(
            List.of(
                "mdadm",
                "--create",
                local(),
                "--metadata=1.2",
                "--homehost=" + view.node(),
                "--name=" + view.localName(),
                "--level=" + view.layer().level().word(),
                "--raid-devices=" + view.members().size(),
                "--bitmap=internal"));
    if (evenness == Evenness.DIFFERENT) {
      argv.add("--run");
    }
    view.members().forEach(member -> argv.add(member.path().text()));
    return new Command.Exec(argv);
  }

  /** The equality of the members' sizes, as mdadm judges it. */
  enum Evenness {
    ALIKE,
    DIFFERENT
  }

  /** Assembles the array; mdadm does not start it with fewer members than it last had. */
  Command assemble(String uuid) {
    List<String> argv =
        new ArrayList<>(
            List.of("mdadm", "--assemble", local(), "--homehost=" + view.node(), "--uuid=" + uuid));
    view.members().forEach(member -> argv.add(member.path().text()));
    return new Command.Exec(argv);
  }

  /** Writes the creation marker, before anything else is written. */
  Command beginMaking() {
    return Command.script(
        "mkdir -p /var/lib/cairn/raid\n: > %1$s\nsync %1$s /var/lib/cairn/raid"
            .formatted(RaidProbes.making(view.layer())));
  }

  /** Removes the creation marker. */
  Command endMaking() {
    return Command.exec("rm", "-f", RaidProbes.making(view.layer()));
  }

  /**
   * Stops the array if the kernel has it, started or not, with any members. An inactive array has
   * only its kernel name.
   */
  static Command stopIfThere(String uuid) {
    return Command.script(
        """
        for md in /sys/block/md*/md; do
          [ -e "$md/array_state" ] || continue
          device=/dev/${md#/sys/block/}; device=${device%%/md}
          is=$(mdadm --detail --export "$device" | sed -n 's/^MD_UUID=//p')
          [ "$is" != %s ] || mdadm --stop "$device"
        done"""
            .formatted(uuid));
  }

  /** Saves the array's UUID for its line in mdadm.conf. */
  Command keepIdentity() {
    return Command.script(
        """
        mdadm --detail --export %1$s | sed -n 's/^MD_UUID=//p' > %2$s
        [ -s %2$s ]"""
            .formatted(Shell.quote(view.device().text()), identity(view)));
  }

  /** The array's line in mdadm.conf, with the UUID saved on the node. */
  ManagedFile entryOfKept() {
    // the UUID is no secret, but like a secret it is known only on the node
    return entry(ManagedFile.secretIn(identity(view)));
  }

  /** The array's line in mdadm.conf. */
  ManagedFile entry(String uuid) {
    return ManagedFile.block(
        RaidProbes.CONFIG, block(), "ARRAY " + local() + " metadata=1.2 UUID=" + uuid + "\n");
  }

  /**
   * What mdadm.conf lacks for the array. Beside the administrator's own line Cairn adds none, and
   * turns one that it wrote earlier into a comment: arrays.sh still finds the UUID there.
   */
  Optional<ManagedFile> missingEntry(String uuid) {
    NodeFacts facts = view.facts().node();
    ManagedFile entry = entry(uuid);
    if (!MdadmConf.of(facts).lists(uuid)) {
      return Optional.of(entry).filter(file -> !file.isIn(facts));
    }
    return entry.isIn(facts)
        ? Optional.of(ManagedFile.block(RaidProbes.CONFIG, block(), "# " + entry.text()))
        : Optional.empty();
  }

  Command stop() {
    return Command.exec("mdadm", "--stop", view.device().text());
  }

  static Command zeroSuperblock(DevicePath member) {
    return Command.exec("mdadm", "--zero-superblock", member.text());
  }

  /** Removes the array's line from mdadm.conf. */
  List<Command> forget() {
    return List.of(
        Command.put(ManagedFile.without(RaidProbes.CONFIG, block())),
        Command.exec("rm", "-f", identity(view)));
  }

  private String block() {
    return "array " + view.layer().name();
  }
}
