package io.cairn.engine.raid;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A service that starts Cairn's degraded arrays half a minute after boot, if they lost a member
 * while the node was off.
 *
 * <p>mdadm leaves that to {@code mdadm-last-resort@.timer}, which its udev rules request when they
 * add a member to an array that stays incomplete. But Debian's initramfs has these rules and no
 * systemd. It assembles the members, the real system finds them taken, and nothing requests the
 * timer (mdadm 4.2 and 4.4, Incremental.c).
 */
record DegradedStart(NodeName node, NodeFacts facts) {
  private static final String SERVICE = "cairn-arrays.service";

  // udev may still be busy with the disks of a slow node. The kernel refuses a dirty degraded
  // array, and the unit then fails: see RAID-04.
  private static final ManagedFile SCRIPT =
      ManagedFile.whole(
              "/usr/local/lib/cairn/arrays.sh",
              Script.resource(DegradedStart.class, "arrays.sh")
                  .withShell("mdadmConf", RaidProbes.CONFIG)
                  .text())
          .checkedBy("sh", "-n", ManagedFile.CANDIDATE);

  // not Type=oneshot, so that the boot does not wait for it
  private static final ManagedFile UNIT =
      ManagedFile.whole(
          Units.path(SERVICE),
          """
          [Unit]
          Description=Start arrays that lost a disk while the node was off (Cairn)
          DefaultDependencies=no
          After=systemd-udev-trigger.service
          RequiresMountsFor=/usr/local/lib/cairn
          Conflicts=shutdown.target
          Before=shutdown.target

          [Service]
          Type=simple
          ExecStart=/bin/sh %s

          [Install]
          WantedBy=sysinit.target
          """
              .formatted(SCRIPT.path()));

  static List<ManagedFile> files() {
    return List.of(UNIT, SCRIPT);
  }

  /** The probes for a node with arrays. */
  static List<Probe> probes() {
    return files().stream().map(ManagedFile::probe).toList();
  }

  /** Installs the service if needed. The script comes last, so its presence means completion. */
  Optional<Step> step() {
    if (files().stream().allMatch(file -> file.isIn(facts))) {
      return Optional.empty();
    }
    return Optional.of(
        Step.node("arrays", "start", node)
            .says(
                "Enable starting degraded arrays at boot",
                "otherwise mdadm waits for the missing disk, and all layers on the array stay"
                    + " unavailable")
            .runs(
                Command.put(UNIT),
                UnitCommands.enable(SERVICE),
                UnitCommands.renew(SERVICE),
                Command.put(SCRIPT))
            .needs(NodeCondition.PACKAGES.on(node))
            .build());
  }

  /** Removes the service. */
  List<Command> end() {
    List<String> paths =
        files().stream()
            .map(ManagedFile::path)
            .filter(path -> facts.file(path).found().isPresent())
            .toList();
    if (paths.isEmpty()) {
      return List.of();
    }
    List<String> rm = new ArrayList<>(List.of("rm", "--force", "--"));
    rm.addAll(paths);
    return List.of(
        Command.exec("systemctl", "disable", "--now", "--quiet", "--", SERVICE),
        new Command.Exec(rm),
        UnitCommands.RELOAD);
  }
}
