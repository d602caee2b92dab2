package io.cairn.engine.machine;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirstBoot;
import io.cairn.graph.GuestNic;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.net.Subnet;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The seed that cloud-init in a VM reads at boot (documentation of cloud-init, "NoCloud"): host
 * name, address and SSH keys.
 */
record CloudInitSeed(VirtualMachine layer, Cluster cluster) {
  private VmPaths paths() {
    return new VmPaths(layer);
  }

  /** The files that follow from the cluster file; none without cloud-init. */
  List<ManagedFile> files() {
    return layer.cloudInit().stream()
        .flatMap(
            settings ->
                Stream.concat(
                    Stream.of(
                        ManagedFile.whole(paths().metaData(), metaData() + firstBoot(settings)),
                        ManagedFile.whole(paths().networkConfig(), networkConfig())),
                    settings
                        .userData()
                        .map(
                            text -> ManagedFile.verbatim(paths().userData(), text).withMode("0600"))
                        .stream()))
        .toList();
  }

  /**
   * A digest of the settings that the VM reads at each boot, so that a change needs a restart.
   * Those for the first boot do not count.
   */
  String digest() {
    if (layer.cloudInit().isEmpty()) {
      return "nothing";
    }
    String all =
        ManagedFile.whole(paths().metaData(), metaData()).text()
            + ManagedFile.whole(paths().networkConfig(), networkConfig()).text();
    return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** The comment makes the seed be packed again when the user data is removed. */
  private static String firstBoot(FirstBoot settings) {
    String keys =
        settings.sshKeys().stream()
            .map(key -> "  - '" + key.replace("'", "''") + "'\n")
            .collect(Collectors.joining());
    return (keys.isEmpty() ? "" : "public-keys:\n" + keys)
        + (settings.userData().isPresent() ? "# with user data\n" : "");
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

  /** The user's settings override those of the vendor data (cloud-init, "Vendor-data"). */
  private String addUserData() {
    return "umask 077; mv \"$work/user-data\" \"$work/vendor-data\"; cp -- %s \"$work\""
        .formatted(Shell.quote(paths().userData()));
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
            .withShell(
                "addUserData",
                layer.cloudInit().flatMap(FirstBoot::userData).isPresent() ? addUserData() : ":")
            .with("seed", paths().seed())
            .text()
            .stripTrailing());
  }
}
