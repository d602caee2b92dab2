package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Firmware;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmType;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks of VMs: faults that a plan does not repair. */
final class VmRules {
  private VmRules() {}

  static List<Finding> of(VirtualMachine layer, Context context) {
    List<Finding> findings = new ArrayList<>();
    runsTwice(layer, context).ifPresent(findings::add);
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context.facts(node).ifPresent(facts -> findings.addAll(on(layer, node, context, facts)));
    }
    return List.copyOf(findings);
  }

  private static List<Finding> on(
      VirtualMachine layer, NodeName node, Context context, NodeFacts facts) {
    List<Finding> findings = new ArrayList<>();
    VmFacts seen = VmFacts.of(layer, facts);
    seen.id()
        .filter(id -> !id.equals(new VmPaths(layer).id(context.cluster())))
        .map(
            id ->
                isCairns(id, layer, facts, context)
                    ? otherUuid(layer, node, id)
                    : otherMachine(layer, node, context))
        .ifPresent(findings::add);
    if (!Hypervisor.of(layer, context.cluster()).isReady(seen)) {
      findings.add(withoutXen(layer, node));
    }
    if (seen.lacksHvm() && XenMode.of(layer, context) == XenMode.PVH) {
      findings.add(withoutHvm(layer, node));
    }
    if (seen.isUp() || !context.activeOn(layer).contains(node)) {
      return findings;
    }
    VmDisk disk = VmDisk.of(layer, node, context);
    switch (disk.content(facts)) {
      case VmDiskContent.Other(var what) -> findings.add(otherContent(node, disk.path(), what));
      case VmDiskContent.Begun _, VmDiskContent.Blank _ ->
          findings.addAll(missingImages(layer, node, facts));
      // the image of a VM that exists may have been deleted long ago
      case VmDiskContent.Unknown _ when seen.id().isEmpty() ->
          findings.addAll(missingImages(layer, node, facts));
      case VmDiskContent.Unknown _, VmDiskContent.Whole _ -> {}
    }
    return findings;
  }

  /** Warnings that say nothing about the health of the VM. */
  static List<Finding> warnings(VirtualMachine layer, Context context) {
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context.facts(node).stream()
          .flatMap(facts -> VmDisk.of(layer, node, context).writableDirectories(facts).stream())
          .forEach(path -> findings.add(writable(node, path)));
    }
    previousFirmware(layer, context)
        .ifPresent(previous -> findings.add(otherFirmware(layer, previous)));
    return findings;
  }

  private static Optional<Firmware> previousFirmware(VirtualMachine layer, Context context) {
    String definition = Hypervisor.of(layer, context.cluster()).path();
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> context.facts(node).stream())
        .flatMap(facts -> facts.file(definition).found().stream())
        .map(Ovmf::firmwareOf)
        .filter(previous -> previous != layer.hardware().firmware())
        .findFirst();
  }

  private static Finding otherFirmware(VirtualMachine layer, Firmware previous) {
    return Finding.warning(Code.KVM_FIRMWARE_CHANGES)
        .at(Location.of(layer.name()))
        .saw("a VM with " + previous, layer.hardware().firmware() + ", as the file says")
        .because(
            "The guest boots only if its disk has a boot loader for the new firmware.",
            "If it does not boot, change 'firmware' back and apply again. Its disks are not changed, but a change of 'secure-boot' resets the UEFI variables.");
  }

  private static Finding writable(NodeName node, String path) {
    return Finding.warning(Code.KVM_WRITABLE_DIRECTORY)
        .at(Location.on(node, path))
        .saw("writable by users other than root", "a directory that only root can write to")
        .because(
            "libvirt opens the disk as root, and a qcow2 file can refer to any file of the node.",
            "Give a service that needs this directory a file system of its own. Then:\n"
                + "chown root %1$s && chmod go-w %1$s".formatted(path));
  }

  private static Optional<Finding> runsTwice(VirtualMachine layer, Context context) {
    List<NodeName> nodes =
        context.cluster().nodesOf(layer).stream()
            .filter(
                node -> context.facts(node).filter(f -> VmFacts.of(layer, f).isUp()).isPresent())
            .toList();
    if (nodes.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.error(Code.KVM_RUNS_TWICE)
            .at(Location.of(layer.name()))
            .saw("running on " + nodes, "on one node")
            .because(
                "Both instances use the same address, and each writes its own data.",
                "Stop the VM at once on the node where its disk is not active:\nsystemctl stop "
                    + VmUnit.name(layer, context.cluster())));
  }

  private static Finding otherContent(NodeName node, String device, String what) {
    return Finding.error(Code.KVM_DISK_NOT_BLANK)
        .at(Location.on(node, device))
        .saw(what, "a blank device, or a disk with partitions")
        .because(
            "Writing the image would destroy that data.",
            BlankDevice.advice(node, new DevicePath(device)));
  }

  private static List<Finding> missingImages(VirtualMachine layer, NodeName node, NodeFacts facts) {
    return VmProbes.imageFiles(layer).stream()
        .filter(path -> facts.reply(VmProbes.image(path)).filter(reply -> !reply.ok()).isPresent())
        .map(
            path ->
                Finding.error(Code.KVM_IMAGE_NOT_FOUND)
                    .at(Location.on(node, path))
                    .saw("no such file", "a disk image")
                    .because(
                        layer.name() + " is created from this image.",
                        "Copy the image to the node:\nscp FILE " + node + ":" + Shell.quote(path)))
        .toList();
  }

  private static boolean isCairns(
      String id, VirtualMachine layer, NodeFacts facts, Context context) {
    return layer.by() == VmType.KVM
        && facts
            .file(Hypervisor.of(layer, context.cluster()).path())
            .found()
            .filter(xml -> xml.contains("<uuid>" + id + "</uuid>"))
            .isPresent();
  }

  private static Finding otherUuid(VirtualMachine layer, NodeName node, String id) {
    return Finding.error(Code.KVM_UUID_CHANGES)
        .at(Location.on(node, layer.name()))
        .saw("the UUID " + id, "the UUID that follows from the file")
        .because(
            "libvirt identifies a VM by its UUID, and the guest's licenses may depend on it.",
            "Set 'uuid: %s'. To change it, run 'cairn stop %2$s', then on each node: virsh undefine --keep-nvram %2$s"
                .formatted(id, layer.name()));
  }

  private static Finding withoutXen(VirtualMachine layer, NodeName node) {
    return Finding.warning(Code.KVM_BOOTED_WITHOUT_XEN)
        .at(Location.on(node, layer.name()).named(node.text()))
        .saw("Linux without a hypervisor", "Linux as Xen's dom0")
        .because(
            layer.name() + " cannot run there.",
            "Once `cairn apply` has installed Xen, reboot "
                + node
                + ". Debian's boot loader then boots Xen, and the VM starts."
                + " With automatic failover, run `cairn apply` again afterwards.");
  }

  private static Finding withoutHvm(VirtualMachine layer, NodeName node) {
    return Finding.error(Code.KVM_IMAGE_NEEDS_HVM)
        .at(Location.on(node, layer.name()))
        .saw("a processor without VT-x or AMD-V", "one with either, for " + layer.image())
        .because(
            "It has to run as a PVH guest: GRUB for PV guests cannot load a kernel that is"
                + " compressed with zstd, as those of Debian 13 are.",
            "Enable virtualization in the firmware of "
                + node
                + ", or use `image: debian/12`, which runs as a PV guest.");
  }

  private static Finding otherMachine(VirtualMachine layer, NodeName node, Context context) {
    return Finding.error(Code.KVM_NAME_TAKEN)
        .at(Location.on(node, layer.name()))
        .saw("a VM that Cairn did not define", "no VM of that name, or one managed by Cairn")
        .because(
            "Cairn does not change a VM that it did not create.",
            "Rename the layer, or rename that VM while it is shut off:\n"
                + Hypervisor.of(layer, context.cluster()).renaming());
  }
}
