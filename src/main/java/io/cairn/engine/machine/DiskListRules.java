package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a changed list of disks against the definitions on the nodes. */
public record DiskListRules(VirtualMachine vm, Context context) {
  List<Finding> all() {
    return Stream.concat(
            newBootDisk().map(this::bootDiskChanges).stream(),
            Stream.concat(
                context.cluster().nodesOf(vm).stream().flatMap(this::stillAttached),
                takenFromOmitted()))
        .toList();
  }

  /** The refusal of a command that would overwrite the boot disk, if that is a data disk so far. */
  public Optional<String> refusalToOverwrite() {
    return newBootDisk()
        .map(
            volume ->
                "The file declares %s as the boot disk of %s, but it is a further disk on the nodes: see 'cairn plan'."
                    .formatted(volume, vm.name()));
  }

  private Optional<LayerName> newBootDisk() {
    String definition = Hypervisor.of(vm, context.cluster()).path();
    return VmDisks.lowerWithoutFurther(vm, context.cluster()).stream()
        .filter(
            boot ->
                context.cluster().nodesOf(vm).stream()
                    .flatMap(node -> context.facts(node).stream())
                    .anyMatch(facts -> hasFurtherDisk(facts, definition, boot)))
        .map(Layer::name)
        .findFirst();
  }

  private static boolean hasFurtherDisk(NodeFacts facts, String definition, Layer volume) {
    String serial = "<serial>" + volume.name() + "</serial>";
    return facts.file(definition).found().filter(xml -> xml.contains(serial)).isPresent();
  }

  /** QEMU does not open a disk exclusively, so the node could mount or export it meanwhile. */
  private Stream<Finding> stillAttached(NodeName node) {
    return context.facts(node).filter(facts -> VmFacts.of(vm, facts).isUp()).stream()
        .flatMap(
            facts ->
                context.cluster().bottomUpOn(node).stream()
                    .filter(volume -> hasFurtherDisk(facts, new VmPaths(vm).started(), volume)))
        .flatMap(
            volume ->
                context.above(volume, node).stream()
                    .filter(upper -> !upper.equals(vm) && !(upper instanceof Vip))
                    .map(upper -> stillAttached(node, volume, upper)));
  }

  /** The nodes get the VM's definition before a guard looks at the new disk. */
  private Stream<Finding> takenFromOmitted() {
    List<String> definitions =
        List.of(Hypervisor.of(vm, context.cluster()).path(), new VmPaths(vm).started());
    return VmDisks.further(vm, context.cluster()).stream()
        .flatMap(volume -> OmittedUser.of(volume, context).stream())
        .filter(
            user ->
                definitions.stream()
                    .noneMatch(
                        path ->
                            hasFurtherDisk(
                                context.facts(user.node()).orElseThrow(), path, user.lower())))
        .map(user -> user.refusal(vm.name() + " would write to the same volume."));
  }

  private Finding stillAttached(NodeName node, Layer volume, Layer upper) {
    return Finding.error(Code.KVM_DISK_STILL_ATTACHED)
        .at(Location.on(node, volume.name()))
        .saw("a disk of " + vm.name(), "an unused volume for " + upper.name())
        .because(
            "The guest and the other layer would write to the volume at the same time.",
            "First apply only the removal of the disk from the VM. Then declare the other layer over it.");
  }

  private Finding bootDiskChanges(LayerName volume) {
    return Finding.error(Code.KVM_BOOT_DISK_CHANGES)
        .at(Location.of(vm.name()))
        .saw(volume + " first in 'over'", "the present boot disk first")
        .because(
            "The guest may not boot, and a restore or a destroy of the VM would overwrite that volume.",
            "Keep the boot disk first. To boot from a further disk, first remove it from 'over', and apply.");
  }
}
