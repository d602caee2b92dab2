package io.cairn.engine.machine;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.StepWarning;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.graph.VmVolumes;
import io.cairn.shell.Script;

/**
 * The script that the units of libvirt's VMs run.
 *
 * <p>It watches the QEMU process, so that systemd notices when the VM ends. A saved memory state
 * ({@code virsh managedsave}) is never resumed: the disk may have been active on another node
 * since.
 */
final class LibvirtScript {
  static final String PATH = "/usr/local/lib/cairn/machine.sh";

  private LibvirtScript() {}

  /** The script file, syntax-checked before it is installed. */
  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static final String TEXT =
      Script.resource(LibvirtScript.class, "machine.sh")
          .with("timeout", TimeLimits.GUEST_STOP)
          .with("mark", DiskImages.MARK)
          .withShell(
              "state",
              Script.resource(LibvirtScript.class, "machine-state.sh")
                  .with("nvramSize", VmVolumes.NVRAM_SIZE.bytes())
                  .text())
          .withShell(
              "warnOfFreeze",
              StepWarning.shell(
                  "the file systems of $name may still be frozen; its node keeps trying to thaw them"))
          .text();
}
