package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.CreationMarker;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Below;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A block device that is a VM's boot disk. */
record DeviceDisk(VirtualMachine layer, NodeName node, DevicePath device, Context context)
    implements VmDisk {
  private static final String HAS_PARTITIONS =
      "! cmp --silent --bytes=512 %1$s /dev/zero && [ -n \"$(blkid --probe --match-tag PTTYPE --output value -- %1$s)\" ]";

  @Override
  public String path() {
    return device.text();
  }

  /**
   * The creation marker may be stale: another node, and then the VM, can have written the disk
   * since. So it counts only if the device was read and has no partition table.
   */
  @Override
  public VmDiskContent content(NodeFacts facts) {
    VmDiskContent seen = VmDiskContent.of(device, facts);
    return switch (seen) {
      case VmDiskContent.Blank _, VmDiskContent.Other _, VmDiskContent.Begun _ ->
          begun().isOn(device, facts) ? new VmDiskContent.Begun() : seen;
      case VmDiskContent.Whole _, VmDiskContent.Unknown _ -> seen;
    };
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

  private CreationMarker begun() {
    return new VmPaths(layer).begun();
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

  /**
   * No signature, and zeros in place of a partition table; or the remains of an interrupted run of
   * this step. A new volume begins with 4 KiB of zeros (lvcreate(8), {@code --zero}).
   */
  private List<Guard> isBlank() {
    Guard blank = BlankDevice.isBlank(device);
    return List.of(
        Guard.that(
            device + " is blank, or was being written by this step",
            Script.of(
                    """
                    if @isWhole@; then echo 'the device holds a disk with partitions'; exit 1; fi
                    @wasBegun@ || {
                      @isBlank@
                      cmp --bytes=4096 @device@ /dev/zero
                    }""")
                .withShell("wasBegun", begun().names(device))
                .withShell("isBlank", blank.test().toShell())
                .withShell("device", quoted())
                .withShell("isWhole", isWhole().test().toShell())
                .text()));
  }

  /** The guards of {@link #write}. */
  @Override
  public List<Guard> isWritable() {
    List<Guard> guards = new ArrayList<>(isFree());
    guards.addAll(isBlank());
    return List.copyOf(guards);
  }

  /**
   * Writes the image in three parts: everything after the first MiB, the rest of that MiB, and
   * finally the first 4 KiB. Until then the device has no partition table, so it cannot be mistaken
   * for a complete disk.
   */
  @Override
  public List<Command> write() {
    if (isForInstaller()) {
      return List.of();
    }
    return List.of(
        Command.script(VmImage.of(layer.image()).find(layer.by()) + "\n" + fits()),
        begun().begin(List.of(device)),
        Command.script(copy()),
        begun().end(),
        Command.SETTLE);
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

  private String fits() {
    return """
        room=$(blockdev --getsize64 %1$s)
        [ "$size" -le "$room" ] || { echo "$image is a disk of $size bytes, and %1$s has $room" >&2; exit 1; }"""
        .formatted(quoted());
  }

  private String copy() {
    return """
        progress "writing $image"
        head=$(mktemp)
        qemu-img dd -f "$format" -O raw bs=1M count=1 "if=$image" "of=$head"
        qemu-img convert -n -t none --image-opts --target-image-opts \\
          "driver=raw,offset=1048576,file.driver=$format,file.file.driver=file,file.file.filename=$image" \\
          driver=raw,offset=1048576,file.driver=host_device,file.filename=%1$s
        dd if="$head" of=%1$s bs=4096 skip=1 seek=1 oflag=direct conv=notrunc,fsync status=none
        dd if="$head" of=%1$s bs=4096 count=1 oflag=direct conv=notrunc,fsync status=none
        rm -- "$head\""""
        .formatted(quoted());
  }
}
