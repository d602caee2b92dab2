package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks of a changed list of disks against the definitions on the nodes. */
public record DiskListRules(VirtualMachine vm, Context context) {
  private static final Pattern BOOT_DEVICE = Pattern.compile("(?m)^ *<source dev='([^']*)'");

  List<Finding> all() {
    return Stream.of(
            newBootDisk().map(this::bootDiskChanges).stream(),
            previousLayout().map(this::layoutChanges).stream(),
            context.cluster().nodesOf(vm).stream().flatMap(this::stillAttached),
            takenFromOmitted(),
            unusedImages())
        .flatMap(findings -> findings)
        .toList();
  }

  /** The refusal of a command that would overwrite the boot disk, if that is a data disk so far. */
  public Optional<String> refusalToOverwrite() {
    return newBootDisk()
        .map(
            volume ->
                "The file declares %s as the boot disk of %s, but it is a further disk on the nodes: see 'cairn plan'."
                    .formatted(volume, vm.name()))
        .or(
            () ->
                previousLayout()
                    .map(
                        disk ->
                            "%s boots from %s on the nodes, but not in the file: see 'cairn plan'."
                                .formatted(vm.name(), disk)));
  }

  /** The boot disk on the nodes, if 'disks' was added to 'storage' since, or removed from it. */
  private Optional<String> previousLayout() {
    Cluster cluster = context.cluster();
    boolean isOnResource = cluster.lowerLayers(vm).getFirst() instanceof Drbd;
    for (NodeName node : cluster.nodesOf(vm)) {
      Optional<String> resource =
          VmDisks.dedicatedResource(vm, cluster).map(layer -> context.device(layer, node).text());
      Optional<String> previous =
          context
              .facts(node)
              .flatMap(facts -> facts.file(Hypervisor.of(vm, cluster).path()).found())
              .stream()
              .flatMap(xml -> BOOT_DEVICE.matcher(xml).results().limit(1))
              .map(match -> match.group(1))
              .filter(
                  disk ->
                      resource.filter(disk::equals).isPresent()
                          || (isOnResource
                              && disk.startsWith(
                                  "/dev/mapper/" + inMapper(vm.name() + "-vg") + "-")))
              .findFirst();
      if (previous.isPresent()) {
        return previous;
      }
    }
    return Optional.empty();
  }

  /** Images are written only together with that of the boot disk. */
  private Stream<Finding> unusedImages() {
    String started = new VmPaths(vm).started();
    return context.activeOn(vm).stream()
        .flatMap(node -> context.facts(node).stream())
        .filter(facts -> facts.file(started).found().isPresent() && VmFacts.of(vm, facts).isUp())
        .flatMap(
            facts ->
                VmDisks.further(vm, context.cluster()).stream()
                    .filter(volume -> !hasFurtherDisk(facts, started, volume)))
        .filter(volume -> vm.volumes().images().containsKey(volume.name()))
        .map(
            volume ->
                Finding.warning(Code.KVM_IMAGE_NOT_WRITTEN)
                    .at(Location.of(volume.name()))
                    .saw("an image for a new disk of " + vm.name(), "a VM that does not exist yet")
                    .because(
                        "Cairn writes images only when it creates the VM, so this disk starts empty.",
                        "After the apply, stop the VM, and write the disk with 'qemu-img convert -n'."));
  }

  private Finding layoutChanges(String previous) {
    return Finding.error(Code.KVM_LAYOUT_CHANGES)
        .at(Location.of(vm.name()))
        .saw("a VM that boots from " + previous, "the layout that the file declares")
        .because(
            "With 'disks', the DRBD resource holds a volume group; without it, the VM's only disk. Cairn does not convert one into the other.",
            "Change 'storage' back. To convert the VM, declare a new one, and copy the disk while both are stopped.");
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

  /** Whether the definition has the volume in another role than that of the boot disk. */
  private boolean hasFurtherDisk(NodeFacts facts, String definition, Layer volume) {
    String xml = facts.file(definition).found().orElse("");
    String name = volume.name().text();
    // on dedicated storage, the serial number lacks the VM's name, which the device's path has
    Pattern role =
        Pattern.compile(
            "<source dev='[^']*[^-]-%1$s'/>(</nvram>|\\s*<target [^>]*>\\s*<serial>)|<\\?cairn-tpm \\S*[^-]-%1$s "
                .formatted(Pattern.quote(inMapper(name))));
    return role.matcher(xml).find()
        || (!vm.volumes().isDedicated() && xml.contains("<serial>" + name + "</serial>"));
  }

  /** LVM doubles the hyphens in the names of its devices. */
  private static String inMapper(String name) {
    return name.replace("-", "--");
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
