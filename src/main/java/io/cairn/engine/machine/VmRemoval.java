package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;

/** The steps that remove a VM with its boot disk; only if it, or a layer below it, was named. */
record VmRemoval(VirtualMachine layer, Context context) {
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (context.mayDestroy(layer)) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        context.facts(node).ifPresent(facts -> steps.addAll(on(node, facts)));
      }
    }
    return steps;
  }

  private List<Step> on(NodeName node, NodeFacts facts) {
    List<Step> steps = new ArrayList<>();
    VmFacts seen = VmFacts.of(layer, facts);
    if (seen.isUp()) {
      steps.add(new VmLifecycle(layer, node, context).stop("the VM is running"));
    }
    VmDisk disk = VmDisk.of(layer, node, context);
    if (context.activeOn(layer).contains(node)
        && (seen.isUp() || disk.content(facts) instanceof VmDiskContent.Whole)) {
      steps.add(wipe(node, disk));
    }
    steps.add(forget(node));
    return steps;
  }

  private Step wipe(NodeName node, VmDisk disk) {
    Step.Builder step =
        Step.layer(layer.name(), "wipe", node)
            .says("Destroy the disk on " + disk.path() + kept(), "it was named to be destroyed")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE);
    disk.isTheOneMeant().forEach(step::guard);
    disk.isRemovable().forEach(step::guard);
    // the boot disk goes last, so that an interrupted step is planned again
    for (DevicePath volume : dedicatedVolumes(node)) {
      step.guard(BlankDevice.isUnused(volume))
          .guard(Guard.isClosed(volume))
          .runs(Command.exec("wipefs", "--all", "--", volume.text()), BlankDevice.zero(volume));
    }
    return step.guard(disk.isWhole())
        .runs(disk.remove())
        .check(disk.isGone())
        .needs(VmPlanner.below(layer, node, context))
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }

  private List<DevicePath> dedicatedVolumes(NodeName node) {
    return VmDisks.further(layer, context.cluster()).stream()
        .filter(_ -> layer.volumes().isDedicated())
        .map(volume -> context.device(volume, node))
        .toList();
  }

  private String kept() {
    if (layer.volumes().isDedicated()) {
      return ", with all further disks, the UEFI variables and the TPM";
    }
    return VmDisks.further(layer, context.cluster()).isEmpty()
        ? ""
        : "; further disks keep their data, unless their volumes are destroyed";
  }

  private Step forget(NodeName node) {
    String unit = VmUnit.name(layer, context.cluster());
    return Step.layer(layer.name(), "forget", node)
        .says("Remove the VM's definition and unit", "it was named")
        .mark(PlanSymbol.DESTROY)
        .guard(new VmLifecycle(layer, node, context).isStopped())
        .runs(
            Command.script(
                Script.of(
                        """
                        @undefine@
                        systemctl disable --quiet --no-reload -- @unit@ 2> /dev/null || true
                        rm --recursive --force -- @unitFile@ @directory@ @seed@ @started@
                        systemctl daemon-reload
                        systemctl reset-failed -- @unit@ 2> /dev/null || true""")
                    .withShell("undefine", Hypervisor.of(layer, context.cluster()).forget())
                    .withShell("unit", unit)
                    .withShell("unitFile", Units.path(unit))
                    .with("directory", new VmPaths(layer).directory())
                    .with("seed", new VmPaths(layer).seed())
                    .with("started", new VmPaths(layer).started())
                    .text()))
        .needs(Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }
}
