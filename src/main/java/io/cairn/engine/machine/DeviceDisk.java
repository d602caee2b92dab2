package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A block device that is a VM's boot disk. */
record DeviceDisk(VirtualMachine layer, NodeName node, DevicePath device, Context context)
    implements VmDisk {
  private static final String HAS_PARTITIONS =
      "! cmp --silent --bytes=512 %1$s /dev/zero && [ -n \"$(blkid --probe --match-tag PTTYPE --output value -- %1$s)\" ]";

  @Override
  public String path() {
    return device.text();
  }

  @Override
  public VmDiskContent content(NodeFacts facts) {
    return VmDiskContent.of(device, facts);
  }

  @Override
  public String source() {
    return source(device);
  }

  static String source(DevicePath device) {
    return """
        <disk type='block' device='disk'>
              <driver name='qemu' type='raw' cache='none' io='native' discard='unmap'/>
              <source dev='%s'/>"""
        .formatted(device);
  }

  /** The current or planned size of the device. */
  @Override
  public Optional<Size> size() {
    return context.sizeGrown(backing(), node);
  }

  @Override
  public String measured() {
    return "blockdev --getsize64 " + quoted();
  }

  private Below.Backing backing() {
    return new VmDisks(layer, context.cluster()).boot(node);
  }

  private String quoted() {
    return Shell.quote(device.text());
  }

  /** The device is the declared one, and is active on this node. */
  @Override
  public List<Guard> isTheOneMeant() {
    List<Guard> guards = new ArrayList<>();
    guards.add(Guard.that(device + " is a block device", "[ -b " + quoted() + " ]"));
    if (backing() instanceof Below.OnLayer(var name)) {
      guards.addAll(DeviceIdentity.guards(context.cluster().layer(name), device));
    }
    return List.copyOf(guards);
  }

  private List<Guard> isFree() {
    return List.of(BlankDevice.isUnused(device), Guard.isClosed(device));
  }

  /**
   * The device has a partition table, as images do. The first sectors are written last, so a
   * half-written disk has none; the backup table at its end does not count.
   */
  @Override
  public Guard isWhole() {
    return isForInstaller()
        ? Guard.that(
            device + " holds a disk with partitions, or nothing yet",
            "if %s; then exit 0; fi\n%s"
                .formatted(
                    HAS_PARTITIONS.formatted(quoted()),
                    BlankDevice.isBlank(device).test().toShell()))
        : Guard.that(device + " holds a disk with partitions", HAS_PARTITIONS.formatted(quoted()));
  }

  private boolean isForInstaller() {
    return VmImage.of(layer.image()) instanceof VmImage.Installer;
  }

  @Override
  public List<Guard> isWritable() {
    return Stream.concat(Stream.of(BlankDevice.isUnused(device)), images().areWritable().stream())
        .toList();
  }

  @Override
  public List<Command> write() {
    return isForInstaller() ? List.of() : List.of(images().write(), Command.SETTLE);
  }

  private DiskImages images() {
    return new DiskImages(layer, device, FurtherDisk.of(layer, node, context));
  }

  @Override
  public List<Guard> isRemovable() {
    return isFree();
  }

  @Override
  public List<Command> remove() {
    return List.of(
        Command.exec("wipefs", "--all", "--", device.text()),
        BlankDevice.zero(device),
        Command.SETTLE);
  }

  @Override
  public Guard isGone() {
    return BlankDevice.isBlank(device);
  }
}
