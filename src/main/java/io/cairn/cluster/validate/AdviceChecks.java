package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.BackupGrammar;
import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.InstanceDefaults;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.NearestName;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.unit.Size;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The warnings about a file that has no errors. */
final class AdviceChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  AdviceChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft.layers().forEach(this::noPrefer);
    new CapacityChecks(draft, stack, problems).advise();
    new VmChecks(draft, problems).advise();
    users();
    NetworkChecks.unused(draft).forEach(this::unused);
    sameInterface();
    noBackup();
    unverified();
    draft.file().fields("notify").flatMap(notify -> notify.word("webhook")).ifPresent(this::token);
    draft.layers().values().forEach(layer -> layer.word("ready").ifPresent(this::pathAsCommand));
    draft.file().fields("backup").ifPresent(this::unpinned);
    draft.file().fields("backup").ifPresent(new BackupChecks(draft, stack, problems)::advise);
    draft
        .file()
        .fields("lab")
        .flatMap(lab -> lab.fields("disks"))
        .ifPresent(disks -> disks.byKey().forEach((name, field) -> labDisk(name, field)));
  }

  /** Warns once per user, at that user's first node. */
  private void users() {
    Set<String> known = new HashSet<>(Set.of("root"));
    for (Value.Fields node : draft.nodes().values()) {
      // cloud images give their default user sudo
      node.word("ssh")
          .filter(_ -> !InstanceDefaults.isMade(node))
          .ifPresent(
              ssh ->
                  SshTarget.parse(ssh.text())
                      .flatMap(SshTarget::user)
                      .filter(known::add)
                      .ifPresent(user -> sudo(user, ssh)));
    }
  }

  /** The same advice that NODE-17 gives during a survey. */
  private void sudo(String user, Value.Word ssh) {
    problems.add(
        problems
            .at(ProblemCode.NOT_ROOT, ssh.at())
            .saw("'" + ssh.text() + "'", "")
            .because("Cairn uses sudo there, and prompts for the password once for all nodes.")
            .correct(
                "To work without a terminal, as from cron, write on each node with 'visudo -f"
                    + " /etc/sudoers.d/cairn':\n  "
                    + user
                    + " ALL=(root) NOPASSWD: ALL"));
  }

  private void noPrefer(String name, Value.Fields layer) {
    if (Draft.type(layer).offers() == ProvidedKind.REPLICA
        && layer.omits("prefer")
        && layer.omits(DrbdGrammar.PEER)
        && !DrbdGrammar.isShared(layer)) {
      problems.add(
          problems
              .at(ProblemCode.NO_PREFER, layer.at())
              .saw("'" + name + "' without 'prefer'", "prefer: the preferred primary node")
              .because(
                  "The default is the resource's first node, here "
                      + stack.nodesOf(name).orElseThrow().getFirst()
                      + "."));
    }
  }

  private void noBackup() {
    if (draft.file().omits("backup")
        && draft.layers().values().stream()
            .map(Draft::type)
            .anyMatch(type -> BackupGrammar.isOwn(type.offers()))) {
      problems.add(
          problems
              .at(ProblemCode.NO_BACKUP, draft.file().word("cluster").orElseThrow().at())
              .saw("no 'backup'", "a repository for daily backups")
              .because(
                  "Replicas and snapshots are not backups: replicas repeat every deletion, and both are lost with the servers.")
              .correct("backup: { to: \"sftp:cairn@backup.example.com:/srv/cairn\" }"));
    }
  }

  /** Warns once, at the first such device. */
  private void unverified() {
    draft.nodes().values().stream()
        .flatMap(node -> node.several("fence").stream())
        .filter(fence -> fence.omits("fingerprint") && fence.omits("ca"))
        .flatMap(fence -> fence.word("redfish").or(() -> fence.word("proxmox")).stream())
        .findFirst()
        .ifPresent(
            device ->
                problems.add(
                    problems
                        .at(ProblemCode.UNVERIFIED_DEVICE, device.at())
                        .saw("a fence device without 'fingerprint' or 'ca'", "")
                        .because(
                            "Anyone who impersonates the fence device gets its password, and can report a running node as off.")
                        .correct(
                            "add 'ca', or for Redfish the 'fingerprint' that this prints:\n  openssl s_client -connect HOST:443 < /dev/null | openssl x509 -noout -fingerprint -sha256")));
  }

  private void token(Value.Word url) {
    if (url.text().matches(".*(?:hooks\\.slack\\.com/|hooks/|\\?).+")) {
      problems.add(
          problems
              .at(ProblemCode.TOKEN_IN_URL, url.at())
              .saw(Problems.quote(url.text()), "")
              .because("The URL appears in plans, in the journal and on the web page.")
              .correct("webhook: secret"));
    }
  }

  private void pathAsCommand(Value.Word ready) {
    if (ready
        .text()
        .matches("/(?!(?:usr|s?bin|lib|opt|etc|srv|var|root|home|mnt)/|.*\\.(?:sh|py)$)\\S*")) {
      problems.add(
          problems
              .at(ProblemCode.PATH_AS_COMMAND, ready.at())
              .saw(Problems.quote(ready.text()) + ", which is run as a program", "")
              .correct("for an HTTP check: http://:PORT" + ready.text()));
    }
  }

  private void unpinned(Value.Fields backup) {
    backup
        .word("to")
        .filter(to -> to.text().startsWith("sftp:") && backup.omits("host-key"))
        .ifPresent(
            to ->
                problems.add(
                    problems
                        .at(ProblemCode.UNPINNED_SERVER, to.at())
                        .saw("an SFTP server without 'host-key'", "")
                        .because(
                            "Each node trusts the first key that it sees. An impostor cannot read the backups, but can discard them.")
                        .correct(
                            "host-key: the line of /etc/ssh/ssh_host_ed25519_key.pub on that server")));
  }

  private void unused(String network) {
    problems.add(
        problems
            .at(ProblemCode.UNUSED_NETWORK, draft.network(network).at())
            .saw(
                "no node has an address in '" + network + "', and no layer uses it",
                "only networks that are used"));
  }

  private void sameInterface() {
    Map<String, String> seen = new HashMap<>();
    draft.networks().forEach((name, network) -> sameInterface(name, network, seen));
  }

  private void sameInterface(String name, Value.Fields network, Map<String, String> seen) {
    // the IPv4 and IPv6 subnets of one LAN are two networks here, and always share an interface
    boolean isIpv6 = network.word("subnet").orElseThrow().text().contains(":");
    Set<String> reported = new HashSet<>();
    for (String node : draft.nodeNames()) {
      Value.Word nic = new DraftNetwork(network).nic(node).orElse(null);
      if (nic == null) {
        continue;
      }
      // a VLAN is a deliberate way to share a NIC
      String link = new DraftNetwork(network).link(node).orElse(name + " alone");
      String other = seen.putIfAbsent(node + " " + link + (isIpv6 ? " IPv6" : ""), name);
      if (other != null && reported.add(other)) {
        problems.add(
            problems
                .at(ProblemCode.SAME_INTERFACE, nic.at())
                .saw(
                    "'" + name + "' and '" + other + "' on " + link,
                    "a separate interface for each network")
                .because("The networks share the interface's bandwidth, and fail together."));
      }
    }
  }

  private void labDisk(String name, Value.Field field) {
    Set<String> known = new LinkedHashSet<>();
    draft.layers().values().stream()
        .flatMap(layer -> Draft.occupied(layer).stream())
        .filter(Draft::isDisk)
        .forEach(disk -> known.add(labName(disk)));
    if (!known.contains(name)) {
      problems.add(
          problems
              .at(ProblemCode.LAB_DISK, field.key())
              .saw(
                  "'" + name + "', which no layer uses",
                  known.isEmpty()
                      ? "no disks: no layer uses one"
                      : "one of " + Problems.names(known))
              .guess(NearestName.question(name, known)));
      return;
    }
    long partitions = partitionsOn(name);
    Size size = Size.parse(((Value.Word) field.value()).text()).orElseThrow();
    if (partitions > size.bytes() - Size.mebibytes(2).bytes()) {
      problems.add(
          problems
              .at(ProblemCode.LAB_DISK, field.value().at())
              .saw(
                  size + " with partitions of " + new Size(partitions),
                  "enough space for the partitions, plus 2 MiB for the partition table"));
    }
  }

  /** The most bytes that partitions take on a disk of that name on any node. */
  private long partitionsOn(String disk) {
    return draft.nodeNames().stream().mapToLong(node -> partitionsOn(disk, node)).max().orElse(0);
  }

  private long partitionsOn(String disk, String node) {
    return stack.on(node).stream()
        .map(draft::layer)
        .filter(layer -> Draft.type(layer).offers() == ProvidedKind.PARTITION)
        .filter(
            layer -> Draft.over(layer, node).stream().anyMatch(over -> labName(over).equals(disk)))
        .flatMap(layer -> layer.word("size").stream())
        .mapToLong(word -> Size.parse(word.text()).orElseThrow().bytes())
        .sum();
  }

  /**
   * The lab's name for a disk: the last part of its path, without {@code virtio-} and any partition
   * suffix.
   */
  private static String labName(Value.Word disk) {
    return disk.text()
        .replaceFirst(".*/", "")
        .replaceFirst("^virtio-", "")
        .replaceFirst("-part\\d+$", "");
  }
}
