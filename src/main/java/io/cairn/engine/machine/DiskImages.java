package io.cairn.engine.machine;

import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.StepWarning;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.DevicePath;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The images for the block devices of a VM. The boot disk is marked as unfinished first, and is
 * completed last: while it has its mark, the VM has never run, and does not start.
 *
 * @param further the further disks, with or without an image
 */
record DiskImages(VirtualMachine vm, DevicePath boot, List<FurtherDisk> further) {
  /** The text in the first 4 KiB of a device whose image is not written completely. */
  static final String MARK = "Cairn: the image of this device is not finished";

  /** A shell condition that the device has the mark. */
  static String isMarked(DevicePath device) {
    return "dd if=%s bs=4096 count=1 iflag=direct status=none | grep -q -a %s"
        .formatted(Shell.quote(device.text()), Shell.quote(MARK));
  }

  private List<FurtherDisk> withImages() {
    return further.stream()
        .filter(disk -> vm.volumes().images().containsKey(disk.volume()))
        .toList();
  }

  /** The guards of {@link #write}: each device is unused, and blank or begun by that command. */
  List<Guard> areWritable() {
    List<Guard> guards = new ArrayList<>(isWritable(boot, isMarked(boot)));
    for (FurtherDisk disk : withImages()) {
      guards.addAll(disk.isAttachable());
      guards.addAll(isWritable(disk.device(), isMarked(disk.device()) + " || " + isMarked(boot)));
    }
    return guards;
  }

  /** A new volume begins with 4 KiB of zeros (lvcreate(8), {@code --zero}). */
  private static List<Guard> isWritable(DevicePath device, String wasBegun) {
    return List.of(
        Guard.isClosed(device),
        Guard.that(
            device + " is blank, or was being written by this step",
            "%s || {\n%s\ncmp --bytes=4096 %s /dev/zero\n}"
                .formatted(
                    wasBegun,
                    BlankDevice.isBlank(device).test().toShell(),
                    Shell.quote(device.text()))));
  }

  /**
   * Checks all images, and then writes them. After an interruption, a further disk that has no mark
   * and is not blank is complete, or holds other data; it is kept.
   */
  Command write() {
    String quotedBoot = Shell.quote(boot.text());
    List<String> lines = new ArrayList<>();
    withImages()
        .forEach(disk -> lines.add("%s; require_room %s".formatted(open(disk), quoted(disk))));
    lines.add(VmImage.of(vm.image()).open(vm.by()));
    lines.add("require_room " + quotedBoot);
    lines.add("mark " + quotedBoot);
    for (FurtherDisk disk : withImages()) {
      lines.add(
          """
          if is_marked %1$s || is_blank %1$s; then
            (%2$s; mark %1$s; write_body %1$s)
          else %3$s; fi"""
              .formatted(
                  quoted(disk),
                  open(disk),
                  StepWarning.shell(disk.volume() + " has data already, and keeps it")));
    }
    lines.add("write_body " + quotedBoot);
    // an image that failed may have been taken out of the cluster file since
    further.forEach(
        disk ->
            lines.add((withImages().contains(disk) ? "write_head " : "unmark ") + quoted(disk)));
    lines.add("write_head " + quotedBoot);
    lines.add("rm -r -- \"$heads\"");
    return Command.script(
        VmImage.FUNCTIONS
            + Script.resource(DiskImages.class, "write-disks.sh").with("mark", MARK).text()
            + String.join("\n", lines));
  }

  private String open(FurtherDisk disk) {
    return VmImage.of(Objects.requireNonNull(vm.volumes().images().get(disk.volume())))
        .open(vm.by());
  }

  private static String quoted(FurtherDisk disk) {
    return Shell.quote(disk.device().text());
  }
}
