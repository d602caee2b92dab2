package io.cairn.provider.lab;

import io.cairn.graph.name.NodeName;
import io.cairn.provider.lab.local.FileLock;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The power control of the nodes. A reset replaces the node's QEMU under the node's lock, so that a
 * BMC never reports "off" for a node that is about to boot again. One instance for each process.
 */
final class NodePower {
  private static final Duration BOOT_LIMIT = Duration.ofMinutes(8);

  private final LabDirectory directory;
  private final Consumer<String> progress;

  NodePower(LabDirectory directory, Consumer<String> progress) {
    this.directory = directory;
    this.progress = progress;
  }

  synchronized Power of(NodeName node) {
    try (FileLock _ = lock(node)) {
      return qemu(node).any() ? Power.ON : Power.OFF;
    }
  }

  /** Powers the node off at once, without a shutdown. */
  synchronized void cut(NodeName node) {
    try (FileLock _ = lock(node)) {
      qemu(node).end();
    }
  }

  /** Powers the node on, and waits for its SSH server. */
  void boot(NodeName node) {
    Instant start = Instant.now();
    if (switchOn(node)) {
      LabDirectory.NodeDirectory files = directory.node(node);
      Qemu.awaitSsh(SshFiles.port(files), BOOT_LIMIT, files.console(), () -> of(node) == Power.ON);
      progress.accept(
          "%s answers after %d s"
              .formatted(node, Duration.between(start, Instant.now()).toSeconds()));
    }
  }

  /** Cold-boots the node, unless that QEMU process has ended meanwhile. */
  synchronized void reset(NodeName node, Processes qemu) {
    try (FileLock _ = lock(node)) {
      if (qemu.handles().stream().anyMatch(ProcessHandle::isAlive)) {
        qemu.end();
        start(node);
      }
    }
  }

  /** Sends QEMU a command without arguments, unless the node is off. */
  synchronized void tell(NodeName node, String command) {
    try (FileLock _ = lock(node)) {
      if (qemu(node).any()) {
        try (Qmp qmp = directory.node(node).connect()) {
          qmp.execute(command, Map.of());
        }
      }
    } catch (IOException e) {
      throw new LabFailure("Could not send '" + command + "' to " + node, e);
    }
  }

  Processes qemu(NodeName node) {
    return Processes.of(directory.node(node).path());
  }

  /** Powers the node on, and returns whether it was off. */
  synchronized boolean switchOn(NodeName node) {
    try (FileLock _ = lock(node)) {
      boolean isOff = !qemu(node).any();
      if (isOff) {
        start(node);
      }
      return isOff;
    }
  }

  private void start(NodeName node) {
    LabDirectory.NodeDirectory files = directory.node(node);
    try {
      Files.deleteIfExists(files.pid());
      progress.accept("booting " + node);
      List<String> arguments = bootArguments(node);
      Files.write(files.running(), arguments);
      new LabTpm(directory, node).startWith(arguments);
      new DiskFault(files).restore();
    } catch (IOException e) {
      throw new LabFailure("Could not boot " + node, e);
    }
  }

  private List<String> bootArguments(NodeName node) throws IOException {
    LabDirectory.NodeDirectory files = directory.node(node);
    BootDisk disk = files.bootDisk();
    String ofImage = Files.readString(files.kernel()).strip();
    String kernel = disk.newestKernel().orElse(ofImage);
    disk.extract(kernel, node.text());
    List<String> arguments = new ArrayList<>(Files.readAllLines(files.boot()));
    // The image's kernel is already unpacked, and so boots sooner. But with such a kernel, QEMU 7.2
    // loads the initrd over the ACPI tables of a VM that has a TPM.
    if (!kernel.equals(ofImage) || LabTpm.isIn(arguments)) {
      arguments.set(arguments.indexOf("-kernel") + 1, disk.kernel(kernel).toString());
    }
    return new XenBoot(disk, directory.sockets()).over(arguments, kernel);
  }

  private FileLock lock(NodeName node) {
    return FileLock.hold(directory.powerLock(node), () -> {});
  }
}
