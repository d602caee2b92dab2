package io.cairn.provider.lab;

import io.cairn.graph.Sha256;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The creation of one lab VM from a saved state. */
record LabNode(LabDirectory lab, LabVmSpec vm, SavedState state) {
  private static final Duration FIRST_BOOT_LIMIT = Duration.ofMinutes(3);

  private LabDirectory.NodeDirectory directory() {
    return lab.node(vm.name());
  }

  /** Creates its files, starts it from the saved state, and gives it its disks, NICs and names. */
  void create() throws IOException {
    LabDirectory.NodeDirectory directory = directory();
    Files.createDirectories(directory.path());
    Qemu.overlay(state.system(), "qcow2", directory.system());
    state.boot().copyTo(directory.bootDisk());
    Files.writeString(directory.kernel(), state.machine().image().version());
    for (LabVmSpec.Disk disk : vm.disks()) {
      Qemu.create(directory.disk(disk), disk.size().bytes());
    }
    Files.write(
        directory.disks(),
        vm.disks().stream().map(disk -> disk.serial() + " " + disk.path()).toList());
    LocalCommand.of(
            "ssh-keygen",
            "-q",
            "-t",
            "ed25519",
            "-N",
            "",
            "-C",
            vm.name().text(),
            "-f",
            directory.hostKey().toString())
        .require("generate a host key");
    int port = Qemu.freePort();
    Files.writeString(directory.sshPort(), port + "\n");
    Files.writeString(directory.qmp(), lab.qmp(vm) + "\n");
    Files.write(directory.boot(), bootArguments(port));
    // a checkpoint treats the VM as if it had been booted with these arguments
    Files.copy(directory.boot(), directory.running());
    Files.createSymbolicLink(
        directory.bootDisk().initrd(), state.machine().image().boot().initrd());
    restore(port);
  }

  private List<String> commonArguments(Path initrd, int port) {
    List<String> arguments = new ArrayList<>(withoutBmc(initrd, port));
    int lab = arguments.indexOf("-netdev") + 1;
    arguments.set(
        lab,
        arguments.get(lab)
            + ",guestfwd=tcp:%s:443-cmd:socat - UNIX-CONNECT:%s"
                .formatted(RedfishEmulator.ADDRESS, QemuMachine.option(this.lab.bmc()))
            + ",guestfwd=tcp:%s-cmd:socat - UNIX-CONNECT:%s"
                .formatted(LabRegistry.ADDRESS, QemuMachine.option(this.lab.registrySocket())));
    arguments.addAll(ResetLine.arguments(this.lab.events(vm.name())));
    return arguments;
  }

  private List<String> withoutBmc(Path initrd, int port) {
    LabDirectory.NodeDirectory directory = directory();
    QemuMachine.Files files =
        new QemuMachine.Files(
            initrd,
            directory.system(),
            directory.bootDisk(),
            directory.console(),
            directory.pid(),
            lab.qmp(vm));
    return state.machine().arguments(files, port);
  }

  /** The arguments of a cold boot with the node's current initramfs; they include all devices. */
  List<String> bootArguments(int port) {
    List<String> arguments =
        new ArrayList<>(commonArguments(directory().bootDisk().initrd(), port));
    // stands in for the SerialShell: a checkpoint loads only into a VM with the same devices
    arguments.addAll(List.of("-serial", "null"));
    arguments.addAll(state.machine().ownMemory());
    arguments.addAll(QemuMachine.kernelArguments(vm.cards()));
    int slot = QemuMachine.FIRST_FREE_SLOT;
    for (LabVmSpec.Disk disk : vm.disks()) {
      arguments.addAll(
          List.of(
              "-blockdev", QemuJson.write(Devices.image(disk.serial(), directory().disk(disk)))));
      arguments.addAll(List.of("-blockdev", QemuJson.write(Devices.top(disk.serial()))));
      arguments.addAll(List.of("-device", QemuJson.write(Devices.device(disk, slot++))));
    }
    for (LabVmSpec.Card nic : vm.cards()) {
      arguments.addAll(List.of("-netdev", QemuJson.write(Devices.backEnd(nic, port(nic)))));
      arguments.addAll(List.of("-device", QemuJson.write(Devices.device(nic, slot++))));
    }
    if (slot > QemuMachine.LAST_SLOT + 1) {
      throw new LabFailure(
          "%s has more disks and networks than a lab VM has slots: %d of %d"
              .formatted(
                  vm.name(),
                  slot - QemuMachine.FIRST_FREE_SLOT,
                  QemuMachine.LAST_SLOT + 1 - QemuMachine.FIRST_FREE_SLOT));
    }
    return arguments;
  }

  private Path port(LabVmSpec.Card nic) {
    return lab.sockets().resolve(vm.port(nic));
  }

  private void restore(int port) throws IOException {
    List<String> arguments =
        new ArrayList<>(commonArguments(state.machine().image().boot().initrd(), port));
    arguments.addAll(SerialShell.arguments(lab.shell(vm)));
    arguments.addAll(
        state.machine().memoryFile(state.memory(), QemuMachine.MemoryUse.COPIED_ON_WRITE));
    arguments.addAll(QemuMachine.kernelArguments(List.of()));
    arguments.addAll(Migration.INCOMING);
    new LocalCommand(arguments).require("start " + vm.name());
    try (Qmp qmp = Qmp.connect(lab.qmp(vm));
        SerialShell shell = SerialShell.connect(lab.shell(vm))) {
      Migration.load(qmp, state.devices(), Migration.Memory.IN_ITS_FILE);
      qmp.execute("cont", Map.of());
      new SwitchControl(lab).awaitControl();
      plugIn(qmp);
      configureFirstBoot(shell);
    }
  }

  private void plugIn(Qmp qmp) {
    int slot = QemuMachine.FIRST_FREE_SLOT;
    for (LabVmSpec.Disk disk : vm.disks()) {
      qmp.execute("blockdev-add", Devices.image(disk.serial(), directory().disk(disk)));
      qmp.execute("blockdev-add", Devices.top(disk.serial()));
      qmp.execute("device_add", Devices.device(disk, slot++));
    }
    for (LabVmSpec.Card nic : vm.cards()) {
      qmp.execute("netdev_add", Devices.backEnd(nic, port(nic)));
      qmp.execute("device_add", Devices.device(nic, slot++));
    }
  }

  private void configureFirstBoot(SerialShell shell) throws IOException {
    String whom = "configure a started lab VM as " + vm.name();
    FirstBootScripts personality =
        new FirstBootScripts(
            vm,
            UUID.randomUUID().toString().replace("-", ""),
            Files.readString(directory().publicHostKey()).strip(),
            Files.readString(directory().hostKey()).strip(),
            Sha256.hex(UUID.randomUUID().toString() + UUID.randomUUID()));
    shell.await(personality.nicsExist(), FIRST_BOOT_LIMIT, "detect the NICs of " + vm.name());
    shell.require(personality.script(), FIRST_BOOT_LIMIT, whom);
    shell.await(
        personality.isDone(),
        FIRST_BOOT_LIMIT,
        "detect the disks of " + vm.name() + ", and its SSH server with its new key,");
    // Sync, then set the clock last: any later delay would make the clock lag.
    shell.require("sync", FIRST_BOOT_LIMIT, whom);
    shell.require(
        FirstBootScripts.clock(Instant.now()), FIRST_BOOT_LIMIT, "set the clock of " + vm.name());
    shell.exit();
  }
}
