package io.cairn.engine.machine;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.GuestNic;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.net.Subnet;
import io.cairn.shell.Script;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The seed that cloud-init in a VM reads at boot (documentation of cloud-init, "NoCloud"): host
 * name, address and SSH keys.
 */
record CloudInitSeed(VirtualMachine layer, Cluster cluster) {
  private VmPaths paths() {
    return new VmPaths(layer);
  }

  /** The files that follow from the cluster file. */
  List<ManagedFile> files() {
    return List.of(
        ManagedFile.whole(paths().metaData(), metaData()),
        ManagedFile.whole(paths().networkConfig(), networkConfig()));
  }

  /** A digest of the files: the VM reads them only at boot, so a change needs a restart. */
  String digest() {
    String all = files().stream().map(ManagedFile::text).collect(Collectors.joining());
    return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
  }

  // another instance-id would make it a new instance, with new SSH host keys; a host name has
  // no underscores (hostname(7))
  private String metaData() {
    return "instance-id: %s\nlocal-hostname: %s\n"
        .formatted(new VmPaths(layer).id(cluster), layer.name().text().replace('_', '-'));
  }

  // the first NIC comes last, because pack-seed.sh appends its name servers
  private String networkConfig() {
    return layer.nics().isEmpty()
        ? "version: 2\nethernets: {}\n"
        : layer.nics().reversed().stream()
            .map(this::nic)
            .collect(Collectors.joining("", "version: 2\nethernets:\n", ""));
  }

  private String nic(GuestNic nic) {
    String match =
        "  %s:\n    match: { macaddress: \"%s\" }\n"
            .formatted(nic.network(), nic.mac(layer.name(), cluster));
    String dhcp =
        nic.isFirst()
            ? "    dhcp4: true\n"
            : "    dhcp4: true\n    dhcp4-overrides: { use-routes: false }\n";
    return match + nic.address().map(address -> address(address, nic)).orElse(dhcp);
  }

  private String address(Subnet address, GuestNic nic) {
    boolean isIpv4 = address.address().isIpv4();
    return "    addresses: [\"%s\"]\n".formatted(address)
        + cluster
            .network(nic.network())
            .gateway()
            .filter(gateway -> nic.isFirst() && gateway.isIpv4() == isIpv4)
            .map(
                gateway ->
                    "    routes: [{ to: \"%s\", via: \"%s\" }]\n"
                        .formatted(isIpv4 ? "0.0.0.0/0" : "::/0", gateway))
            .orElse("");
  }

  /**
   * Packs the seed image, adding the node's name servers and the SSH keys of root and of Cairn's
   * login user. Keys with options are left out, because they are restricted.
   *
   * <p>By default cloud-init configures the network only once; the user-data makes it do so at each
   * boot.
   */
  Command pack() {
    return Command.script(
        Script.resource(CloudInitSeed.class, "pack-seed.sh")
            .with("metaData", paths().metaData())
            .with("networkConfig", paths().networkConfig())
            .withShell(
                "addNameServers",
                layer.address().isPresent()
                    ? "[ -z \"$servers\" ] || echo \"    nameservers: { addresses: [$servers] }\" >> \"$work/network-config\""
                    : ":")
            .with("seed", paths().seed())
            .text()
            .stripTrailing());
  }
}
