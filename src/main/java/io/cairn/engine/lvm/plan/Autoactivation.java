package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.Mounts.Mount;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The event-based autoactivation of a group that an older Cairn or an administrator created. The
 * group's unit is more reliable (docs/decisions/0024), but the initramfs needs its mounts before
 * any unit runs.
 */
record Autoactivation(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
  /** Turns autoactivation off; active volumes are not affected. */
  Optional<Step> end() {
    LvmGuards guards = VgPlanner.guards(layers, context);
    return facts
        .group(layers.name())
        .filter(group -> group.activation() == Vg.Activation.BY_ITSELF)
        .filter(_ -> !layers.isReplicated() && !carriesTheSystem())
        .map(
            _ ->
                Step.layer(layers.name(), "hand-over", node)
                    .says(
                        "Disable autoactivation of "
                            + layers.name()
                            + "; its unit activates it at boot",
                        "LVM's event-based activation can fail because of the initramfs or a lost disk")
                    .mark(PlanSymbol.CHANGE)
                    .guard(guards.isOurs())
                    .guard(isNotOfTheSystem())
                    .runs(
                        Command.exec(
                            "vgchange", "--setautoactivation", "n", "--", layers.name().text()))
                    .needs(VgPlanner.prepared(layers.name(), node), FilterPlanner.set(node))
                    .needs(VgRepair.repaired(layers.name(), node))
                    .needs(NodeCondition.PACKAGES.on(node))
                    .build());
  }

  /** Whether the group holds swap, or a file system that is needed to read the unit's script. */
  private boolean carriesTheSystem() {
    Stream<Device> mounted =
        facts.node().mounts().all().stream()
            .filter(mount -> isAbove(mount, LvmPaths.SCRIPT))
            .flatMap(mount -> facts.node().blocks().behind(mount.source()).stream());
    Stream<Device> swap =
        facts.node().blocks().devices().stream()
            .filter(device -> device.mountPoints().contains("[SWAP]"));
    return Stream.concat(mounted, swap).anyMatch(this::backsSystemMount);
  }

  private static boolean isAbove(Mount mount, String path) {
    return mount.target().equals("/") || path.startsWith(mount.target() + "/");
  }

  private boolean backsSystemMount(Device device) {
    String volumes = LvmPaths.mappedGroup(layers.name());
    boolean isVolume =
        device.path().startsWith(volumes) && !device.path().startsWith(volumes + "-");
    return isVolume
        || device.parents().stream()
            .filter(DevicePath::isValid)
            .flatMap(parent -> facts.node().blocks().at(new DevicePath(parent)).stream())
            .anyMatch(this::backsSystemMount);
  }

  private Guard isNotOfTheSystem() {
    String volumes = LvmPaths.mappedGroup(layers.name()).replace("/dev/mapper/", "");
    return Guard.that(
        "the operating system is not on " + layers.name(),
        """
        for path in / %1$s; do
          from=$(findmnt --noheadings --nofsroot --output SOURCE --target "$path" | tail -n 1)
          case $from in /dev/*) ;; *) continue ;; esac
          ! lsblk --inverse --noheadings --list --output NAME -- "$from" | grep -q '^%2$s[^-]' || { echo "$path is on this volume group"; exit 1; }
        done"""
            .formatted(LvmPaths.SCRIPT, volumes));
  }
}
