package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps that notify a running VM of its disks' new sizes; the guest grows its file systems. */
record DiskGrowth(VirtualMachine layer, NodeName node, Context context) {
  /**
   * One disk of the VM.
   *
   * @param sizeFile the file with the size that the VM sees
   * @param printSize a command that prints the size, once all lower layers have grown
   */
  private record Disk(String verb, String target, String path, String sizeFile, String printSize) {}

  List<Step> steps(VmFacts seen) {
    VmPaths paths = new VmPaths(layer);
    VmDisk boot = VmDisk.of(layer, node, context);
    List<Step> steps = new ArrayList<>();
    Disk first =
        new Disk(
            "grow",
            DomainXml.target(layer.hardware().bus(), 0),
            boot.path(),
            paths.size(),
            boot.measured());
    seen.size()
        .flatMap(has -> boot.size().flatMap(size -> step(first, has, size)))
        .ifPresent(steps::add);
    for (FurtherDisk further : FurtherDisk.of(layer, node, context)) {
      Disk disk =
          new Disk(
              "grow-" + further.volume(),
              further.target(),
              further.device().text(),
              paths.size(further),
              further.measured());
      Optional.ofNullable(seen.furtherSizes().get(further.target()))
          .flatMap(has -> further.size(node, context).flatMap(size -> step(disk, has, size)))
          .ifPresent(steps::add);
    }
    return steps;
  }

  private Optional<Step> step(Disk disk, Size has, Size device) {
    return Hypervisor.of(layer, context.cluster())
        .enlarge(disk.target(), disk.printSize())
        .filter(_ -> device.compareTo(has) > 0)
        .map(enlarge -> step(disk, has, device, enlarge));
  }

  private Step step(Disk disk, Size has, Size device, String enlarge) {
    return Step.layer(layer.name(), disk.verb(), node)
        .says(
            "Notify the VM that its disk has grown from %s to %s"
                .formatted(has.beside(device), device.beside(has)),
            disk.path() + " is, or will be, larger than the VM sees")
        .mark(PlanSymbol.CHANGE)
        .guard(new VmLifecycle(layer, node, context).isRunning())
        .runs(Command.script(enlarge))
        .check(
            Guard.that(
                "the VM sees the full size of its disk",
                "[ \"$(cat %s)\" = \"$(%s)\" ]"
                    .formatted(Shell.quote(disk.sizeFile()), disk.printSize())))
        .needs(context.belowGrown(layer, node))
        .needs(Condition.active(layer.name(), node), Condition.ready(layer.name(), node))
        .provides(Condition.grown(layer.name(), node))
        .build();
  }
}
