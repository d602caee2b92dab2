package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.sizing.VgCapacity;
import io.cairn.engine.lvm.sizing.VgExtension;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * Cairn's arrays in a volume group with {@code existing: true}. At boot, LVM activates a group only
 * when it has all its physical volumes (lvmautoactivation(7); 69-lvm.rules, {@code
 * --checkcomplete}), so the administrator's volumes depend on such an array too.
 */
record AddedArrays(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
  static final String CONSEQUENCE =
      "; from then on, the group's volumes start at boot only with that array";

  /** Precedes the extension of a group that may hold the root file system. */
  Optional<Step> makeBootable(VgExtension more) {
    if (!layers.isExisting() || !FilterPlanner.isSystemOnLvm(facts.node())) {
      return Optional.empty();
    }
    List<String> arrays = more.devices(context, node).stream().map(DevicePath::text).toList();
    return Optional.of(
        Step.layer(layers.name(), "initramfs", node)
            .says(
                "Rebuild the initramfs with the new array of " + layers.name(),
                "the root file system is on LVM, which starts only a complete volume group")
            .mark(PlanSymbol.CHANGE)
            .runs(FilterPlanner.renewal(facts.node()))
            .check(
                Guard.that(
                    "the initramfs can assemble " + String.join(", ", arrays),
                    Script.resource(AddedArrays.class, "initramfs-probe.sh")
                        .withShell("arrays", Shell.join(arrays))
                        .text()))
            .needs(context.belowReady(layers.group(), node))
            .needs(FilterPlanner.set(node))
            .provides(VgPlanner.prepared(layers.name(), node))
            .build());
  }

  /**
   * Takes the arrays out of the group, once Cairn's volumes are gone. It also completes an
   * interrupted extension or reduction, which leaves a label outside the group.
   */
  Optional<Step.Builder> reduce() {
    List<DevicePath> devices =
        layers.addedArrays(node).stream()
            .map(backing -> context.device(backing, node))
            .filter(device -> isMember(device) || isBegun(device))
            .toList();
    if (devices.isEmpty() || !layers.isUsable(facts)) {
      return Optional.empty();
    }
    LvmGuards guards = VgPlanner.guards(layers, context);
    Step.Builder step =
        Step.layer(layers.name(), "reduce", node)
            .says(
                "Remove %s from volume group %s"
                    .formatted(
                        String.join(", ", devices.stream().map(DevicePath::text).toList()),
                        layers.name()),
                "Cairn has added that array")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(guards.isOurs())
            .runs(LvmPaths.started(layers.name()).begin(devices));
    for (DevicePath device : devices) {
      if (isMember(device)) {
        step.guard(guards.isEmptyMember(device))
            .runs(Command.exec("vgreduce", "--", layers.name().text(), device.text()));
      } else {
        step.guard(guards.isBlankOrBegun(device));
      }
      step.guard(Guard.isClosed(device))
          .runs(LvmCommands.unlabel(device), BlankDevice.zeroBeginning(device));
    }
    return Optional.of(step.runs(LvmPaths.started(layers.name()).end()).check(guards.isOurs()));
  }

  private boolean isMember(DevicePath device) {
    return facts.members(layers.name()).stream()
        .anyMatch(pv -> VgCapacity.isAt(pv, device, facts.node()));
  }

  private boolean isBegun(DevicePath device) {
    return LvmPaths.started(layers.name()).isOn(device, facts.node());
  }
}
