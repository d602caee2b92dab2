package io.cairn.provider.lab;

import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.Processes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The listener that turns a node's reboot, panic or expired watchdog into a cold boot. QEMU's own
 * reset would use the kernel arguments and the initramfs that QEMU was started with, not those in
 * the node's /boot.
 */
record ResetLine(LabDirectory directory, NodePower power, NodeName node) {
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Makes QEMU pause on a reset or power-off, and report it on that socket (qemu(1), -action). */
  static List<String> arguments(Path events) {
    return List.of(
        "-action",
        "reboot=shutdown,shutdown=pause",
        "-qmp",
        "unix:" + QemuMachine.option(events) + ",server=on,wait=off");
  }

  /** Watches the node's successive QEMU processes, in the background. */
  void start() {
    Thread.ofPlatform()
        .daemon()
        .name("reset " + node)
        .start(
            () -> {
              while (true) {
                follow();
                Qemu.pause(PAUSE);
              }
            });
  }

  private void follow() {
    Processes qemu;
    String reason;
    try (Qmp qmp = Qmp.connect(directory.events(node))) {
      qemu = power.qemu(node);
      reason = qmp.awaitEvent("SHUTDOWN").path("reason").asString("");
    } catch (LabFailure _) {
      // the node is off, or has just been powered off
      return;
    }
    System.err.println(node + ": " + reason);
    try {
      if (reason.equals("guest-reset")) {
        power.reset(node, qemu);
      } else {
        qemu.end();
      }
    } catch (LabFailure e) {
      System.err.println(e.getMessage());
    }
  }
}
