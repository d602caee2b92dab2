package io.cairn.provider.lab;

import io.cairn.graph.net.Subnet;
import io.cairn.shell.Script;
import java.time.Instant;
import java.util.List;

/**
 * The scripts that run once in a VM restored from a saved state, and turn it into a particular
 * node. From then on the node has its own overlay, and boots like any server.
 *
 * <p>Under emulation a process costs at least 0.05 s, and a program's first run several times that,
 * because QEMU has to translate it. So the scripts prefer shell builtins, and never wait: Cairn
 * polls for their preconditions.
 *
 * @param machineId see machine-id(5)
 * @param publicKey of the host key, as one line
 * @param privateKey of the host key
 * @param random at least 32 bytes of secret randomness, in hexadecimal
 */
record FirstBootScripts(
    LabVmSpec vm, String machineId, String publicKey, String privateKey, String random) {

  /** Exits 0 once the NICs exist. */
  String nicsExist() {
    return "set -- /sys/class/net/*\n[ $# -eq %d ]\n"
        // the node's own NICs, plus the loopback device and the lab's NIC
        .formatted(vm.cards().size() + 2);
  }

  /** Exits 0 once the disks' device paths exist, and the SSH server has its new key. */
  String isDone() {
    StringBuilder script = new StringBuilder();
    for (LabVmSpec.Disk disk : vm.disks()) {
      script.append("[ -e ").append(disk.path()).append(" ] && ");
    }
    return script.append("[ -e /run/sshd.pid ]\n").toString();
  }

  /** Configures the node's names, keys and addresses. */
  String script() {
    StringBuilder script = new StringBuilder();
    script.append(
        Script.resource(FirstBootScripts.class, "first-boot.sh")
            .withShell("machineId", machineId)
            .withShell("name", vm.name())
            .withShell("publicKey", publicKey)
            .withShell("privateKey", privateKey)
            .withShell("random", random)
            .text());
    links(script);
    nics(script);
    return script.toString();
  }

  /** Sets the clock, which still shows when the state was saved, to this computer's time. */
  static String clock(Instant now) {
    return "date --utc --set=@%d.%09d >/dev/null\n".formatted(now.getEpochSecond(), now.getNano());
  }

  /** Adds udev links for the declared disk paths that QEMU cannot provide. */
  private void links(StringBuilder script) {
    List<LabVmSpec.Disk> linked = vm.disks().stream().filter(d -> d.link().isPresent()).toList();
    for (LabVmSpec.Disk disk : linked) {
      script.append(
          """
          echo 'SUBSYSTEM=="block", ENV{DEVTYPE}=="disk", ENV{ID_SERIAL}=="%1$s", SYMLINK+="%2$s"' >> /etc/udev/rules.d/90-lab.rules
          echo 'SUBSYSTEM=="block", ENV{DEVTYPE}=="partition", ENV{ID_SERIAL}=="%1$s", SYMLINK+="%2$s-part%%n"' >> /etc/udev/rules.d/90-lab.rules
          """
              .formatted(disk.serial(), disk.link().orElseThrow()));
    }
    if (!linked.isEmpty()) {
      script.append("udevadm control --reload; udevadm trigger --subsystem-match=block\n");
    }
  }

  private void nics(StringBuilder script) {
    if (vm.cards().isEmpty()) {
      return; // the shell rejects an empty brace group
    }
    for (LabVmSpec.Card nic : vm.cards()) {
      script.append("card%d=$(card %s)\n".formatted(nic.segmentNumber(), nic.mac()));
    }
    script.append("{\n");
    // First to unused names: another NIC may still have a wanted name.
    for (LabVmSpec.Card nic : vm.cards()) {
      script.append("  echo link set dev $card%1$d name pass%1$d\n".formatted(nic.segmentNumber()));
    }
    for (LabVmSpec.Card nic : vm.cards()) {
      script.append(
          "  echo link set dev pass%d name %s\n".formatted(nic.segmentNumber(), nic.name()));
    }
    for (LabVmSpec.Card nic : vm.cards()) {
      nic.address().ifPresent(address -> addressNow(nic, address, script));
    }
    script.append("} > /run/lab-names\nip -batch /run/lab-names\nrm /run/lab-names\n");
    for (LabVmSpec.Card nic : vm.cards()) {
      nic.address().ifPresent(address -> addressAtBoot(nic, address, script));
    }
  }

  /** Configures the address as ifup would, without its ten processes. */
  private static void addressNow(LabVmSpec.Card nic, Subnet address, StringBuilder script) {
    String broadcast = address.address().isIpv4() ? " broadcast +" : "";
    script.append("  echo address add %s%s dev %s\n".formatted(address, broadcast, nic.name()));
    script.append("  echo link set dev %s up\n".formatted(nic.name()));
    nic.gateway()
        .ifPresent(
            gateway ->
                script.append(
                    "  echo route add default via %s dev %s\n".formatted(gateway, nic.name())));
  }

  /**
   * Writes the interface's configuration as an installer would, and marks it as up for ifupdown.
   */
  private static void addressAtBoot(LabVmSpec.Card nic, Subnet address, StringBuilder script) {
    script.append(
        Script.of(
                """
                cat >> /etc/network/interfaces <<'INTERFACES'

                allow-hotplug @name@
                iface @name@ @family@ static
                    address @address@
                @gateway@INTERFACES
                echo @name@=@name@ >> /run/network/ifstate
                echo @name@ > /run/network/ifstate.@name@
                """)
            .withShell("name", nic.name())
            .withShell("family", address.address().isIpv4() ? "inet" : "inet6")
            .withShell("address", address)
            .withShell(
                "gateway", nic.gateway().map(gateway -> "    gateway " + gateway + "\n").orElse(""))
            .text());
  }
}
