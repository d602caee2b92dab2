package io.cairn.engine.machine;

import io.cairn.contract.RestoreCheck;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmHardware;
import io.cairn.graph.VmType;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * The script on the nodes that boots a copy of a VM's disk, as its restore test or its rehearsal.
 */
final class VmRestoreCheck {
  private static final String PATH = "/usr/local/lib/cairn/machine-trial.sh";

  private VmRestoreCheck() {}

  /** KVM only: Xen reads a boot menu from the disk, whereas QEMU needs a boot sector. */
  private static boolean isOf(VirtualMachine layer) {
    return layer.by() == VmType.KVM;
  }

  static boolean isOn(NodeName node, Cluster cluster) {
    return VmProbes.only(cluster.bottomUpOn(node)).stream()
        .filter(VmRestoreCheck::isOf)
        .anyMatch(layer -> cluster.backup().isPresent() || layer.rehearsal().isPresent());
  }

  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  static Optional<Step> install(NodeName node, NodeFacts facts) {
    return RestoreCheck.install("kvm", "machines", file(), node, facts);
  }

  /**
   * Shell that tests the restored copy.
   *
   * @param copy shell for the root directory of the restored copy, or for the image of a device
   * @param file the path of the disk, unless it is a device
   */
  static Optional<String> run(VirtualMachine layer, String copy, Optional<String> file) {
    String disk = file.map(path -> copy + Shell.quote(path) + " qcow2").orElse(copy + " raw");
    List<String> firmware = Ovmf.files(layer.hardware().firmware());
    // backup.sh has unpacked the variables, with their boot entries, if the backup has any
    String uefi =
        firmware.isEmpty()
            ? ""
            : (layer.volumes().isDedicated() ? " %s \"${nvram:-%s}\"" : " %s %s")
                .formatted(firmware.getFirst(), firmware.getLast());
    String bus = layer.hardware().bus() == VmHardware.Bus.SATA ? "BUS=sata " : "";
    return isOf(layer)
        ? Optional.of(
            "%ssh %s %s %s %d%s"
                .formatted(bus, PATH, layer.name(), disk, layer.memory().bytes() >> 20, uefi))
        : Optional.empty();
  }

  private static final String TEXT =
      Script.resource(VmRestoreCheck.class, "machine-trial.sh").text();
}
