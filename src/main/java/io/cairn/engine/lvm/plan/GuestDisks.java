package io.cairn.engine.lvm.plan;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;

/**
 * The udev rule that stops autoactivation of physical volumes inside logical volumes, on nodes
 * where LVM has to scan those. A volume may be a VM's disk, and a thin pool in it would be active
 * twice.
 *
 * <p>Since 2.03.24 the package's 69-lvm.rules skips them. That of Debian 12 (2.03.16) does not, and
 * the filter cannot help, because pvscan(8) may know only the kernel name of a new device. Those
 * rules act only on devices with DM_ACTIVATION=1, which no later rule reads. Declared groups on
 * volumes have units.
 */
public final class GuestDisks {
  private static final String RULE = "/etc/udev/rules.d/68-cairn-lvm.rules";
  private static final String HOOK = "/etc/initramfs-tools/hooks/cairn-lvm";

  private GuestDisks() {}

  /** The files for that node; none if LVM does not scan logical volumes. */
  public static List<ManagedFile> files(NodeName node, Cluster cluster) {
    boolean isNested =
        VgLayers.on(cluster, node).stream()
            .anyMatch((VolumeGroup group) -> PvVisibility.isOverVolume(group, node, cluster));
    return isNested ? List.of(rule(), hook()) : List.of();
  }

  private static ManagedFile rule() {
    return ManagedFile.whole(
        RULE,
        """
        # A volume may be the disk of a virtual machine: LVM must not activate by itself what is in there.
        SUBSYSTEM=="block", ENV{DM_UUID}=="LVM-?*", ENV{ID_FS_TYPE}=="LVM2_member", ENV{DM_ACTIVATION}="0"
        """);
  }

  // initramfs-tools(7), "HOOK SCRIPTS": lvm2's hook copies its own rules and configuration, not
  // this rule
  private static ManagedFile hook() {
    return new ManagedFile(
        HOOK,
        "0755",
        new ManagedFile.Content.Whole(
            "#!/bin/sh\n"
                + ManagedFile.HEADER
                + """
                # Has the initramfs leave the disks of virtual machines alone as well.
                set -e
                [ "${1-}" != prereqs ] || exit 0
                mkdir -p "$DESTDIR/lib/udev/rules.d"
                cp -p %1$s "$DESTDIR/lib/udev/rules.d/"
                """
                    .formatted(RULE)),
        List.of("sh", "-n", ManagedFile.CANDIDATE));
  }

  /** Removes the files that exist. */
  static List<Command> remove(NodeFacts facts) {
    List<String> there =
        List.of(RULE, HOOK).stream().filter(path -> facts.file(path).found().isPresent()).toList();
    return there.isEmpty()
        ? List.of()
        : List.of(Command.script("rm --force -- " + Shell.join(there)));
  }
}
