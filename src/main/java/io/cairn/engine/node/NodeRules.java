package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.Smart;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.Mounts.Mount;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Seen;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.HostNames;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.unit.Size;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.stream.Stream;

/**
 * The rules for whether a node is fit to be worked on. Consequences of a worse fault are not
 * reported.
 */
final class NodeRules {
  // the minimum for the files of a plan, their previous versions, and the journal
  private static final Size LEAST = Size.mebibytes(64);
  // the growth of an initramfs by lvm2, mdadm and thin-provisioning-tools, plus a margin
  private static final Size RESERVE = Size.mebibytes(64);
  // the packages of all layers, unpacked, take about 150 MiB on Debian 12, and apt's archive as
  // much
  private static final Size FOR_PACKAGES = Size.mebibytes(400);

  private NodeRules() {}

  static List<Finding> check(Context context, NodeName node, NodeFacts facts, NodeNeeds needs) {
    SequencedSet<String> missing = needs.missing(context.cluster(), node, facts);
    List<Finding> findings = new ArrayList<>();
    AccessRules.otherName(node, facts.system()).ifPresent(findings::add);
    Optional<Finding> access = AccessRules.unsupported(node, facts.system());
    if (access.isPresent()) {
      findings.add(access.get());
      return findings;
    }
    findings.addAll(modules(node, facts));
    findings.addAll(notInstallable(node, facts, missing));
    findings.addAll(freeSpace(node, facts, !missing.isEmpty()));
    findings.addAll(names(context, node, facts));
    Smart.failing(facts.reply(NodeProbes.CANDIDATES).map(Reply::out).orElse(""))
        .forEach(disk -> findings.add(failing(node, disk)));
    return findings;
  }

  private static Finding failing(NodeName node, String disk) {
    return Finding.warning(Code.NODE_DISK_FAILING)
        .at(Location.of(node))
        .saw(Printable.line(disk), "a passed SMART health check")
        .because(
            "The disk may stop working at any time. Its layers need a complete array, an up-to-date peer or a backup.",
            "If it has the only complete copy of any data, back that up first, and keep the disk. Run 'cairn maintain %1$s', replace the disk, and correct its path in the cluster file. Then:\n  cairn apply; cairn maintain %1$s --done"
                .formatted(node));
  }

  private static List<Finding> modules(NodeName node, NodeFacts facts) {
    if (!(KernelModules.read(facts)
        instanceof Seen.Present<KernelModules>(KernelModules modules))) {
      return List.of();
    }
    return Stream.of(forbidden(node, modules), missing(node, facts, modules))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Finding> forbidden(NodeName node, KernelModules modules) {
    if (modules.forbidden().isEmpty()) {
      return Optional.empty();
    }
    String names = String.join(", ", modules.forbidden());
    return Optional.of(
        Finding.error(Code.NODE_MODULE_DISABLED)
            .at(Location.of(node))
            .saw("an 'install' line in modprobe.d(5) blocks " + names, names + " allowed")
            .because(
                "The layers on this node need the module, but it was disabled deliberately.",
                "Find the line, and remove it if your policy allows:\n  grep -r '^install' /etc/modprobe.d /run/modprobe.d /lib/modprobe.d"));
  }

  private static Optional<Finding> missing(NodeName node, NodeFacts facts, KernelModules modules) {
    List<String> missing = new ArrayList<>(modules.missing());
    if (modules.kernel() == KernelModules.Kernel.INSTALLED) {
      // the DRBD engine reports this module, with the version that it requires
      missing.remove("drbd");
    }
    CloudKernel cloud = new CloudKernel(node, facts);
    if (missing.isEmpty() || cloud.isToBeReplaced()) {
      return Optional.empty();
    }
    String seen =
        String.join(", ", missing)
            + " cannot be loaded into the running kernel "
            + facts.system().kernel()
            + (cloud.obstacles().isEmpty()
                ? ""
                : ", and Cairn does not reboot the node: " + String.join(", ", cloud.obstacles()));
    Finding finding =
        Finding.error(Code.NODE_MODULE_MISSING)
            .at(Location.of(node))
            .saw(seen, "a kernel with " + String.join(", ", missing));
    return Optional.of(
        switch (modules.kernel()) {
          case REPLACED ->
              finding.because(
                  "The kernel was upgraded, and the modules of the running kernel were removed.",
                  "Reboot " + node + " while no services are active on it:\n  systemctl reboot");
          case INSTALLED ->
              finding.because(
                  "Stock kernels include the module. This is a custom kernel, or a reduced one for VMs.",
                  Distribution.orDebian(facts.system()).bringingModules());
        });
  }

  private static List<Finding> notInstallable(
      NodeName node, NodeFacts facts, SequencedSet<String> missing) {
    Optional<String> candidates = facts.reply(NodeProbes.CANDIDATES).map(Reply::out);
    if (missing.isEmpty() || candidates.map(NodeProbes::lacksPolicy).orElse(true)) {
      return List.of();
    }
    String policy = candidates.orElseThrow();
    List<String> without =
        missing.stream().filter(name -> !AptPolicy.hasCandidate(policy, name)).toList();
    return without.isEmpty()
        ? List.of()
        : List.of(
            Finding.error(Code.NODE_NOT_INSTALLABLE)
                .at(Location.of(node))
                .saw(
                    "apt has no installation candidate for " + String.join(", ", without),
                    "a package source of "
                        + Distribution.orDebian(facts.system()).archive()
                        + " that provides them")
                .because(
                    "The layers on this node need these packages.",
                    "Look at /etc/apt/sources.list and sources.list.d/, replace a 'cdrom:' source with a mirror, and then:\n  apt-get update && apt-cache policy "
                        + String.join(" ", without)));
  }

  private static List<Finding> freeSpace(NodeName node, NodeFacts facts, boolean installs) {
    List<Finding> findings = new ArrayList<>();
    Size wanted = installs ? FOR_PACKAGES : LEAST;
    // packages can rebuild the initramfs; otherwise nothing is written to /boot
    Size boot = installs ? forInitrd(facts) : Size.mebibytes(0);
    boolean apart = facts.mounts().at("/boot").isPresent();
    Map<String, Size> minimums =
        Map.of("/", apart ? wanted : sum(wanted, boot), "/var", wanted, "/boot", boot);
    for (String path : List.of("/", "/boot", "/var")) {
      Optional<Mount> mount = facts.mounts().at(path);
      Size least = minimums.getOrDefault(path, wanted);
      mount
          .filter(m -> m.options().contains("ro"))
          .ifPresent(_ -> findings.add(readOnly(node, path)));
      mount
          .filter(m -> m.hasSizes() && free(m).compareTo(least) < 0)
          .ifPresent(m -> findings.add(full(node, path, m, least)));
    }
    return findings;
  }

  // the new initramfs is written next to the old one (update-initramfs(8))
  private static Size forInitrd(NodeFacts facts) {
    long largest =
        facts.reply(NodeProbes.CANDIDATES).stream()
            .flatMap(reply -> reply.out().lines())
            .filter(line -> line.matches("initrd \\d{1,18}"))
            .mapToLong(line -> Long.parseLong(line.substring("initrd ".length())))
            .max()
            .orElse(0);
    return sum(RESERVE, new Size(largest));
  }

  private static Size sum(Size one, Size other) {
    return new Size(one.bytes() + other.bytes());
  }

  private static Size free(Mount mount) {
    return new Size(Math.max(0, mount.totalBytes() - mount.usedBytes()));
  }

  private static Finding readOnly(NodeName node, String path) {
    return Finding.error(Code.NODE_READ_ONLY)
        .at(Location.of(node).named(node + ":" + path))
        .saw("mounted read-only", "mounted read-write")
        .because(
            "The kernel often remounts a file system read-only after a disk error. Investigate before you write to it.",
            "Check the kernel log:\n  journalctl --dmesg --grep 'error|remount'");
  }

  private static Finding full(NodeName node, String path, Mount mount, Size wanted) {
    return Finding.error(Code.NODE_FILE_SYSTEM_FULL)
        .at(Location.of(node).named(node + ":" + path))
        .saw(free(mount) + " free of " + new Size(mount.totalBytes()), "at least " + wanted)
        .because(
            "Configuration, package and log files could be truncated.",
            "Free up disk space, for example:\n  apt-get clean; journalctl --vacuum-size=100M");
  }

  private static List<Finding> names(Context context, NodeName node, NodeFacts facts) {
    Cluster cluster = context.cluster();
    List<Finding> findings = new ArrayList<>();
    Map<String, String> elsewhere =
        HostsFile.parse(facts.file(NodeProbes.HOSTS).found().orElse("")).elsewhere();
    for (NodeName name : cluster.nodes().keySet()) {
      Optional<String> seen = Optional.ofNullable(elsewhere.get(name.text()));
      Optional<String> wanted =
          seen.flatMap(_ -> HostNames.address(cluster.node(name), cluster.node(node)))
              .map(IpAddress::toString);
      if (wanted.isPresent()
          && !UnmanagedNames.of(context).contains(name)
          && !wanted.equals(seen.flatMap(IpAddress::parse).map(IpAddress::toString))) {
        findings.add(elsewhere(node, name, seen.orElseThrow(), wanted.get()));
      }
    }
    if (facts.file(NodeProbes.HOSTS).found().filter(NodeRules::isRewritten).isPresent()) {
      findings.add(rewritten(node));
    }
    return findings;
  }

  private static Finding elsewhere(NodeName node, NodeName name, String seen, String wanted) {
    return Finding.error(Code.NODE_RESOLVES_ELSEWHERE)
        .at(Location.of(node).named(node + ":" + NodeProbes.HOSTS))
        .saw(name + " resolves to " + seen, name + " resolves to " + wanted)
        .because(
            "The first matching line wins, so Cairn's entry would be ignored (hosts(5)).",
            "If that line is right, write its address in the node's 'ssh'. Otherwise remove the name from that line.");
  }

  // the first comment that cloud-init's template for Debian leaves in the file
  private static boolean isRewritten(String text) {
    return text.contains("'manage_etc_hosts' as True");
  }

  private static Finding rewritten(NodeName node) {
    return Finding.warning(Code.NODE_HOSTS_OVERWRITTEN)
        .at(Location.of(node).named(node + ":" + NodeProbes.HOSTS))
        .saw("cloud-init rewrites it at every boot", "manage_etc_hosts: false")
        .because(
            "A reboot would remove the entries for the nodes.",
            "Set it on "
                + node
                + ":\n"
                + "  echo 'manage_etc_hosts: false' > /etc/cloud/cloud.cfg.d/99-cairn.cfg");
  }
}
