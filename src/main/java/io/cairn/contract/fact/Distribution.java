package io.cairn.contract.fact;

import io.cairn.graph.node.Fence;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The differences between the supported distributions. Anything that is not a method here is the
 * same on all of them; a new family becomes another variant.
 */
public sealed interface Distribution {
  /** All supported distributions. */
  List<Distribution> ALL =
      List.of(new Debian("12"), new Debian("13"), new Ubuntu("24.04"), new Ubuntu("26.04"));

  /** The distribution on a node; empty if it is unsupported. */
  static Optional<Distribution> of(SystemFacts system) {
    return ALL.stream().filter(one -> one.name().equalsIgnoreCase(system.system())).findFirst();
  }

  /**
   * The distribution on a node, or Debian if it is unsupported, so that messages about a refused
   * node can still be worded.
   */
  static Distribution orDebian(SystemFacts system) {
    return of(system).orElse(ALL.getFirst());
  }

  /** The names of all supported distributions, separated by commas. */
  static String names() {
    return ALL.stream().map(Distribution::name).collect(Collectors.joining(", "));
  }

  /** The ID and VERSION_ID of os-release(5), as in {@code Debian 13}. */
  String name();

  /** Whether Cairn has ever been run on this distribution. */
  boolean isTried();

  /** The packages that every node needs. */
  List<String> basicPackages();

  /** The packages for automatic failover. */
  List<String> clusterPackages();

  /** The additional packages needed to talk to such a fence device. */
  List<String> fencePackages(Fence.Protocol protocol);

  /** The name of the distribution's package archive. */
  String archive();

  /**
   * A shell command that prevents side effects of the package manager, such as service restarts.
   */
  Optional<String> beforeInstalling();

  /** Advice, with a command, on installing modules that the running kernel lacks. */
  String bringingModules();

  /** Shell commands that rebuild the running kernel's initramfs. */
  String renewingInitramfs();

  /**
   * Without a version, update-initramfs(8) rebuilds only for the newest kernel, which boots next.
   * The survey looks at the running one, which is older after an upgrade without a reboot.
   */
  String UPDATE_INITRAMFS =
      """
      update-initramfs -u
      if [ -e "/boot/initrd.img-$(uname -r)" ] && [ "$(linux-version list | linux-version sort | tail -n 1)" != "$(uname -r)" ]; then
        update-initramfs -u -k "$(uname -r)"
      fi""";

  /** Debian stable. */
  record Debian(String release) implements Distribution {
    @Override
    public String name() {
      return "Debian " + release;
    }

    @Override
    public boolean isTried() {
      return true;
    }

    @Override
    public List<String> basicPackages() {
      // ping: a network change is confirmed only if the hosts that answered before still answer
      return List.of("iproute2", "iputils-ping");
    }

    @Override
    public List<String> clusterPackages() {
      Stream<String> fencing =
          release.equals("12")
              ? Stream.of("fence-agents", "ipmitool")
              : Stream.of("fence-agents-redfish", "fence-agents-ipmilan");
      return Stream.concat(Stream.of("corosync", "pacemaker", "pacemaker-cli-utils"), fencing)
          .toList();
    }

    // Debian 12 has all agents in fence-agents, which only suggests the tools that some of them run
    @Override
    public List<String> fencePackages(Fence.Protocol protocol) {
      boolean isOnePackage = release.equals("12");
      return switch (protocol) {
        case Fence.Protocol.Redfish _, Fence.Protocol.Ipmi _ -> List.of();
        case Fence.Protocol.Libvirt _ ->
            isOnePackage
                ? List.of("openssh-client")
                : List.of("fence-agents-virsh", "openssh-client");
        case Fence.Protocol.Proxmox _ -> isOnePackage ? List.of() : List.of("fence-agents-pve");
        case Fence.Protocol.OpenStack _ ->
            List.of(isOnePackage ? "python3-novaclient" : "fence-agents-openstack");
      };
    }

    @Override
    public String archive() {
      return "Debian's main archive";
    }

    @Override
    public Optional<String> beforeInstalling() {
      return Optional.empty();
    }

    @Override
    public String bringingModules() {
      return "Debian's stock kernel has it, a reduced one for cloud machines may not. Install it,"
          + " remove the cloud kernel, which GRUB would prefer, and restart:\n"
          + "  apt-get install linux-image-$(dpkg --print-architecture) && apt-get purge 'linux-image-*cloud*' && systemctl reboot";
    }

    @Override
    public String renewingInitramfs() {
      return UPDATE_INITRAMFS;
    }
  }

  /**
   * Ubuntu LTS. Cairn has never been run on it. Its differences were looked up in the package lists
   * of noble and resolute at packages.ubuntu.com, and in the sources cited below.
   *
   * <p>Packages have Debian's names there. 24.04 has lvm2 2.03.16, as Debian 12; 26.04 has 2.03.31,
   * as Debian 13. Both have the DRBD 8.4.11 of Linux.
   */
  record Ubuntu(String release) implements Distribution {
    private static final Debian PARENT = new Debian("");

    @Override
    public String name() {
      return "Ubuntu " + release;
    }

    @Override
    public boolean isTried() {
      return false;
    }

    @Override
    public List<String> basicPackages() {
      return PARENT.basicPackages();
    }

    @Override
    public List<String> clusterPackages() {
      return PARENT.clusterPackages();
    }

    @Override
    public List<String> fencePackages(Fence.Protocol protocol) {
      return PARENT.fencePackages(protocol);
    }

    @Override
    public String archive() {
      return "Ubuntu's archive, with its parts main and universe";
    }

    @Override
    public Optional<String> beforeInstalling() {
      // Ubuntu's needrestart automatically restarts services after a non-interactive installation
      // (needrestart(1) there, "ubuntu mode"); this disables that (apt-pinvoke in the package)
      return Optional.of("export NEEDRESTART_SUSPEND=1");
    }

    /**
     * In 24.04 some modules are in a separate package, which the kernel for virtual machines does
     * not install (Ubuntu Server documentation, "Distributed Replicated Block Device"). From 25.10
     * on there is no such package: each kernel has all modules (the same, issue 718).
     */
    @Override
    public String bringingModules() {
      return release.equals("24.04")
          ? "Ubuntu has it in a package beside the kernel; linux-generic brings it for later kernels:\n"
              + "  apt-get install linux-modules-extra-$(uname -r) linux-generic"
          : "Ubuntu's generic kernel has it. Install it and restart:\n"
              + "  apt-get install linux-generic && systemctl reboot";
    }

    /**
     * From 25.10 on dracut builds the initramfs, but an upgraded server still uses initramfs-tools;
     * both write {@code /boot/initrd.img-VERSION} (dracut: dracut.conf.d/debian/01-debian.conf).
     * dracut copies LVM's configuration only on request, or in host-only mode.
     */
    @Override
    public String renewingInitramfs() {
      return "if command -v update-initramfs > /dev/null; then\n"
          + UPDATE_INITRAMFS
          + "\nelse dracut --force --lvmconf; fi";
    }
  }
}
