package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.VmHardware;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A volume that is a disk of a KVM guest besides its boot disk.
 *
 * @param serial the serial number that the guest sees
 * @param target libvirt's name for the disk, as in {@code vdc}
 */
record FurtherDisk(LayerName volume, String serial, String target, DevicePath device) {
  /** The further disks on that node, from the third name on: vdb is the cloud-init seed. */
  static List<FurtherDisk> of(VirtualMachine layer, NodeName node, Context context) {
    VmDisks disks = new VmDisks(layer, context.cluster());
    List<Layer> volumes =
        disks.further().stream().filter(volume -> layer.volumes().isDisk(volume.name())).toList();
    return IntStream.range(0, volumes.size())
        .mapToObj(
            index ->
                new FurtherDisk(
                    volumes.get(index).name(),
                    disks.nameOf(volumes.get(index)),
                    DomainXml.target(layer.hardware().bus(), index + 2),
                    context.device(volumes.get(index), node)))
        .toList();
  }

  /** The disks that the VM lacks although it is up. */
  static List<FurtherDisk> detached(
      VirtualMachine layer, NodeName node, VmFacts seen, Context context) {
    return of(layer, node, context).stream()
        .filter(disk -> seen.isUp() && !seen.serials().contains(disk.serial))
        .toList();
  }

  /** The disk's element in the domain XML. */
  String element(VmHardware.Bus bus) {
    return """
            %s
              <target dev='%s' bus='%s'/>
              <serial>%s</serial>
            </disk>
        """
        .formatted(DeviceDisk.source(device), target, DomainXml.word(bus), serial);
  }

  /** The node itself may still have the volume mounted, from an earlier use. */
  List<Guard> isAttachable() {
    return List.of(
        Guard.that(device + " is a block device", "[ -b " + Shell.quote(device.text()) + " ]"),
        BlankDevice.isUnused(device));
  }

  /** The current or planned size of the volume. */
  Optional<Size> size(NodeName node, Context context) {
    return context.sizeGrown(new Below.OnLayer(volume), node);
  }

  /** A command that prints the size in bytes. */
  String measured() {
    return "blockdev --getsize64 " + Shell.quote(device.text());
  }
}
