package io.cairn.engine.lvm.command;

import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The service that activates a volume group (systemd.service(5)). Autoactivation is off, because
 * LVM's events depend on the content of the initramfs and never retry.
 *
 * <p>On a replicated resource the service activates the group on the primary, and deactivates it
 * before demotion. Otherwise it activates the group once, early at boot.
 */
public final class VgUnit {
  // "/" always exists, so the unit fails, and so do all that require it (systemd.unit(5))
  private static final String HELD =
      """
      # Another layer is being put below it, and that has not ended: 'cairn apply' ends it.
      AssertPathExists=!/
      """;

  /** The purpose of a unit. */
  public enum Use {
    /** The unit activates the volume group. */
    DECLARED,
    /** The unit is blocked while a layer is inserted below the volume group. */
    HELD
  }

  private VgUnit() {}

  /** Whether the unit file is the blocked variant. */
  public static boolean isHeld(String text) {
    return text.contains(HELD);
  }

  public static ManagedFile file(
      VolumeGroup group, NodeName node, List<DevicePath> devices, Cluster cluster, Use use) {
    if (group.isExisting()) {
      return existing(new VgLayers(group, cluster).at(node));
    }
    String arguments =
        group.name() + " " + Shell.join(devices.stream().map(DevicePath::text).toList());
    return ManagedFile.whole(
        Units.path(Units.group(group.name())),
        cluster
            .mobility(group)
            .resource()
            .map(base -> moving(group, base, arguments, cluster, use))
            .orElseGet(
                () ->
                    lasting(
                        group,
                        LvmPaths.SCRIPT,
                        "boot " + arguments,
                        Units.afterGroups(group, node, cluster))));
  }

  /** The unit of an existing group, which activates only Cairn's volumes. */
  private static ManagedFile existing(VgLayers layers) {
    List<String> words =
        new ArrayList<>(
            List.of(layers.name().text(), SnapshotTags.cluster(layers.cluster().name())));
    layers.all().forEach(volume -> words.add(volume.name().text()));
    return ManagedFile.whole(
        Units.path(Units.group(layers.name())),
        lasting(layers.group(), LvmPaths.EXISTING_SCRIPT, Shell.join(words), ""));
  }

  /** The script that the units of existing groups run. */
  public static ManagedFile existingScript() {
    return ManagedFile.whole(LvmPaths.EXISTING_SCRIPT, withResume("lvm-existing.sh"))
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static String withResume(String script) {
    return Script.resource(VgUnit.class, script)
        .withShell("releaseLeaks", LvmCommands.RELEASE_LEAKS)
        .withShell(
            "resume", Script.resource(VgUnit.class, "lvm-resume.sh").withoutFinalNewline().text())
        .text();
  }

  // LVM checks the metadata of thin pools first, which took half an hour with many snapshots
  private static String moving(
      VolumeGroup group, Drbd base, String arguments, Cluster cluster, Use use) {
    return Script.of(
            """
            [Unit]
            Description=Volume group @vg@ (Cairn)
            Requires=@lowerUnit@
            After=@lowerUnit@ lvm2-monitor.service dm-event.socket
            PartOf=@target@
            @hold@
            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/bin/sh @script@ activate @arguments@
            ExecStop=/bin/sh @script@ deactivate @arguments@
            TimeoutStartSec=infinity
            TimeoutStopSec=5min
            """)
        .withShell("vg", group.name())
        .withShell("lowerUnit", Units.below(group, cluster).orElseThrow())
        .withShell("target", Units.target(base.name()))
        .withShell("script", LvmPaths.SCRIPT)
        .withShell("arguments", arguments)
        .withShell("hold", use == Use.HELD ? HELD : "")
        .text();
  }

  // not after sysinit.target, which waits for the file systems of /etc/fstab; they may need this
  // group
  private static String lasting(VolumeGroup group, String script, String arguments, String after) {
    return Script.of(
            """
            [Unit]
            Description=Volume group @vg@ (Cairn)
            DefaultDependencies=no
            RequiresMountsFor=@script@
            After=systemd-udev-trigger.service lvm2-monitor.service dm-event.socket
            @afterLowerVgs@Conflicts=shutdown.target
            Before=shutdown.target

            [Service]
            Type=oneshot
            RemainAfterExit=yes
            ExecStart=/bin/sh @script@ @arguments@
            TimeoutStartSec=infinity

            [Install]
            WantedBy=local-fs.target
            """)
        .withShell("vg", group.name())
        .withShell("script", script)
        .withShell("arguments", arguments)
        .withShell("afterLowerVgs", after)
        .text();
  }

  /** The script that the units run; it works without Cairn or the admin host. */
  public static ManagedFile script() {
    return ManagedFile.whole(LvmPaths.SCRIPT, withResume("lvm.sh"))
        .checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }
}
