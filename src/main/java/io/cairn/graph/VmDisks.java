package io.cairn.graph;

import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * The disks of a VM, as its {@code over} lists them. The first is the boot disk, which gets the
 * image. Each further disk is a logical volume, whose content belongs to the guest. Here the
 * volumes with the UEFI variables and the TPM count among them.
 */
public record VmDisks(VirtualMachine vm, Cluster cluster) {
  /** The boot disk on that node, or the file system that holds its file. */
  public Below.Backing boot(NodeName node) {
    return cluster.allBelow(vm, node).getFirst();
  }

  /** The further disks, in file order. */
  public List<Layer> further() {
    return further(vm, cluster);
  }

  /** The further disks of the layer; none unless it is a VM. */
  public static List<Layer> further(Layer layer, Cluster cluster) {
    return layer instanceof VirtualMachine && layer.over() instanceof Below.Several
        ? cluster.lowerLayers(layer).stream().skip(1).toList()
        : List.of();
  }

  /** The layers directly below the layer, except the further disks of a VM. */
  public static List<Layer> lowerWithoutFurther(Layer layer, Cluster cluster) {
    List<Layer> further = further(layer, cluster);
    return cluster.lowerLayers(layer).stream().filter(lower -> !further.contains(lower)).toList();
  }

  /** The DRBD resource of a VM with dedicated storage. */
  public static Optional<Layer> dedicatedResource(Layer layer, Cluster cluster) {
    return layer instanceof VirtualMachine vm && vm.volumes().isDedicated()
        ? cluster.lowerLayers(cluster.lowerLayers(vm).getFirst()).stream()
            .flatMap(group -> cluster.lowerLayers(group).stream())
            .findFirst()
        : Optional.empty();
  }

  /** The VM to whose dedicated storage the volume belongs. */
  public static Optional<Layer> ownerOf(Layer volume, Cluster cluster) {
    return cluster.above(volume).stream()
        .filter(upper -> upper instanceof VirtualMachine vm && vm.volumes().isDedicated())
        .findFirst();
  }

  /**
   * The name of a volume in the guest and in backups. On dedicated storage it lacks the VM's name,
   * so that a backup can be restored as another VM.
   */
  public String nameOf(Layer volume) {
    String name = volume.name().text();
    return vm.volumes().isDedicated() ? name.substring(vm.name().text().length() + 1) : name;
  }

  /** The VM of which the volume is a further disk. */
  public static Optional<Layer> userOf(Layer volume, Cluster cluster) {
    return cluster.above(volume).stream()
        .filter(upper -> further(upper, cluster).contains(volume))
        .findFirst();
  }
}
