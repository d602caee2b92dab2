package io.cairn.engine.machine;

import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.timeout.TimeLimits;
import io.cairn.shell.Script;

/**
 * The script that the units of Xen's VMs run.
 *
 * <p>The daemon that {@code xl create} leaves behind monitors the VM and handles its reboots; it is
 * the unit's main process.
 */
final class XenScript {
  static final String PATH = "/usr/local/lib/cairn/xen.sh";

  private XenScript() {}

  /** The loop device with the cloud-init seed of that VM, while it runs. */
  static String seed(String name) {
    return "/run/cairn/machines/" + name + ".seed";
  }

  /** The script file, syntax-checked before it is installed. */
  static ManagedFile file() {
    return ManagedFile.whole(PATH, TEXT).checkedBy("sh", "-n", ManagedFile.CANDIDATE);
  }

  private static final String TEXT =
      Script.resource(XenScript.class, "xen.sh").with("timeout", TimeLimits.GUEST_STOP).text();
}
