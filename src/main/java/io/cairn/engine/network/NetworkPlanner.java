package io.cairn.engine.network;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.engine.network.change.Decision;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.engine.network.change.NetworkRollback;
import io.cairn.engine.network.change.NodeChange;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Bond;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of one node: change and confirm, or only write, or only confirm. */
final class NetworkPlanner {
  // a stalled change is rolled back long before this (see NetworkRollback); this limit covers a
  // rollback that hangs, too
  private static final int LONGEST_SECONDS = 900;

  private final NodeVerdict verdict;
  private final NodeName node;
  private final PeerTest peers;
  private final Set<IpAddress> floatingIps;

  NetworkPlanner(NodeVerdict verdict, PeerTest peers, Set<IpAddress> floatingIps) {
    this.peers = peers;
    this.floatingIps = floatingIps;
    this.verdict = verdict;
    this.node = verdict.node();
  }

  /**
   * The node's steps.
   *
   * @param before the nodes whose networks must be confirmed before this one's is touched, so that
   *     a wrong file cuts off one node at most
   */
  List<Step> plan(List<NodeName> before) {
    List<String> tooSlow = FailedServices.tooSlow(verdict.facts());
    Condition network = NodeCondition.NETWORK.on(node);
    if (verdict.isChanged()) {
      NodeChange change =
          NodeChange.of(
              verdict.changes(),
              verdict.configured().orElseThrow(),
              verdict.written().orElseThrow());
      if (!tooSlow.isEmpty() && change.files().isEmpty()) {
        // the files are correct: the service brings up what is missing, or else the next plan does
        return List.of(FailedServices.start(node, tooSlow).provides(network).build());
      }
      List<Step> steps = new ArrayList<>();
      steps.add(change(change, before));
      steps.add(
          confirm(
              verdict.changes().stream().map(Decision.Change::wanted).toList(),
              change.made(),
              before));
      if (!tooSlow.isEmpty()) {
        steps.add(FailedServices.start(node, tooSlow).needs(network).build());
      }
      return steps;
    }
    List<Step> steps = new ArrayList<>();
    if (!tooSlow.isEmpty()) {
      steps.add(FailedServices.start(node, tooSlow).provides(network).build());
    }
    if (verdict.facts().pending() == NetworkFacts.Pending.CONFIRMATION) {
      // interrupted between change and confirmation: this survey could log in, so the next login
      // will too
      steps.add(confirm(verdict.wanted(), List.of(), List.of()));
    }
    if (verdict.configured().isPresent() && verdict.written().isPresent()) {
      List<ManagedFile> files =
          NodeChange.files(verdict.configured().get(), verdict.written().get());
      if (!files.isEmpty()) {
        steps.add(write(files));
      }
    }
    return steps;
  }

  private Step change(NodeChange change, List<NodeName> before) {
    String what =
        change.parts().stream()
            .map(part -> part.wanted().shown())
            .collect(Collectors.joining(", "));
    List<String> interruptions = interruptions(change);
    boolean isNew = change.down().isEmpty() && !change.up().isEmpty();
    Step.Builder step =
        Step.node("network", "change", node)
            .mark(isNew ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
            .effect(interruptions.isEmpty() ? change.effect() : Effect.DISRUPTIVE)
            .says(
                "Bring up "
                    + what
                    + "; roll back after "
                    + NetworkRollback.SECONDS
                    + " s unless confirmed",
                Stream.concat(
                        change.parts().stream().map(Decision.Change::why), interruptions.stream())
                    .collect(Collectors.joining("; ")))
            .guard(
                Guard.that(
                    "no other change is awaiting confirmation",
                    "[ ! -e " + NetworkRollback.ARMED + " ]"));
    for (String device : existing(change)) {
      step.guard(
          Guard.that("interface " + device + " exists", "[ -d /sys/class/net/" + device + " ]"));
    }
    for (ManagedFile file : change.files()) {
      step.guard(unchanged(file.path()));
    }
    if (!before.isEmpty()) {
      step.needs(NodeCondition.NETWORK.on(before.getLast()));
    }
    verdict.namings().forEach(naming -> step.needs(naming.named()));
    return step.runs(commands(change))
        .needs(NodeCondition.PACKAGES.on(node))
        .provides(changed())
        .build();
  }

  /** The NICs and bonds that the change builds on. */
  private static List<String> existing(NodeChange change) {
    return change.parts().stream()
        .map(Decision.Change::wanted)
        .flatMap(
            one ->
                change.made().contains(one.nic().text())
                    ? one.members().stream()
                    : Stream.of(one.nic().text()))
        .distinct()
        .toList();
  }

  /** The side effects of reconfiguring interfaces, including those of other networks. */
  private List<String> interruptions(NodeChange change) {
    List<Link> links =
        verdict.facts().links().stream()
            .filter(link -> change.configuration().reconfigures(change, link))
            .toList();
    // systemd 252, networkd-setlink.c, link_is_ready_to_set_link: even a NIC that is in its bond
    Stream<String> bonds =
        links.stream()
            .flatMap(
                link -> link.master().flatMap(verdict.facts()::link).filter(Link::isBond).stream())
            .map(bond -> "this restarts the members of " + bond.name());
    Stream<String> addresses =
        links.stream()
            .flatMap(link -> link.addresses().stream().map(Subnet::address))
            .filter(floatingIps::contains)
            .map(ip -> "this removes floating IP " + ip + " until it is started again");
    return Stream.concat(bonds, addresses).distinct().toList();
  }

  private Condition changed() {
    return NodeCondition.UNCONFIRMED_NETWORK.on(node);
  }

  private Guard unchanged(String path) {
    String digest = verdict.facts().digests().get(path);
    return digest == null
        ? Guard.that(path + " does not exist yet", "[ ! -e " + path + " ]")
        : Guard.hasDigest(path, digest);
  }

  private static List<Command> commands(NodeChange change) {
    List<Command> commands = new ArrayList<>();
    commands.add(
        Command.script(
            NetworkRollback.keep(change.files().stream().map(ManagedFile::path).toList())));
    commands.add(Command.put(NetworkRollback.script(change)));
    commands.add(Command.put(change.script()));
    commands.add(Command.put(NetworkRollback.service()));
    commands.add(Command.put(NetworkRollback.timer()));
    commands.add(UnitCommands.enable(NetworkRollback.SERVICE));
    commands.add(UnitCommands.renew(NetworkRollback.SERVICE, NetworkRollback.TIMER));
    commands.add(Command.script(whoAnswers(change)));
    // from here on the change is rolled back automatically
    commands.add(Command.exec("rm", "--force", "--", NetworkRollback.RESULT));
    commands.add(
        Command.exec("cp", "--", "/proc/sys/kernel/random/boot_id", NetworkRollback.ARMED));
    // synced before anything changes, so that a node which loses power now also rolls back
    commands.add(Command.exec("sync", "--file-system", "--", NetworkRollback.DIRECTORY));
    commands.add(Command.script(NetworkRollback.startTimer()));
    commands.add(
        Command.exec(
            "systemd-run",
            "--quiet",
            "--collect",
            "--unit=" + NetworkRollback.CHANGE,
            "/bin/sh",
            NetworkRollback.DIRECTORY + "/change"));
    commands.add(Command.script(waiting()));
    return commands;
  }

  private static String whoAnswers(NodeChange change) {
    String peers =
        change.parts().stream()
            .flatMap(part -> part.wanted().peers().stream())
            .distinct()
            .map(IpAddress::toString)
            .collect(Collectors.joining(" "));
    return """
        : > %1$s
        for peer in %2$s; do
          ! ping -q -c 1 -W 1 "$peer" > /dev/null 2>&1 || echo "$peer" >> %1$s
        done"""
        .formatted(NetworkRollback.ANSWERED, peers);
  }

  private static String waiting() {
    return Script.of(
            """
            progress 'waiting for the interfaces'
            seconds=0
            while [ ! -s @result@ ] && [ -e @armed@ ] && [ "$seconds" -lt @seconds@ ]; do sleep 1; seconds=$((seconds + 1)); done
            result=$(cat @result@ 2> /dev/null) || result='stuck'
            if [ "$result" != 'done' ]; then
              echo "result of the change: $result; the network will be rolled back" >&2
              journalctl --quiet --no-pager --output cat --lines 20 --unit @unit@ >&2
              exit 1
            fi""")
        .withShell("result", NetworkRollback.RESULT)
        .withShell("armed", NetworkRollback.ARMED)
        .withShell("unit", NetworkRollback.CHANGE)
        .withShell("seconds", LONGEST_SECONDS)
        .text();
  }

  private Step confirm(List<DesiredNetwork> wanted, List<String> made, List<NodeName> before) {
    Step.Builder step =
        Step.node("network", "confirm", node)
            .mark(PlanSymbol.CHANGE)
            .says(
                "Confirm the network change over a new SSH connection",
                "a change that locks Cairn out is rolled back automatically")
            .guard(
                Guard.that(
                    "the change is awaiting confirmation", "[ -e " + NetworkRollback.ARMED + " ]"))
            .guard(
                Guard.that(
                    "the change has completed",
                    "[ \"$(cat " + NetworkRollback.RESULT + ")\" = 'done' ]"));
    for (DesiredNetwork one : wanted) {
      step.guard(isThere(one));
      peers.guard(node, one, before).ifPresent(step::guard);
    }
    return step.guard(answersAgain())
        .runs(made.stream().flatMap(name -> memberTest(name, wanted, before).stream()).toList())
        .runs(
            Command.exec("systemctl", "stop", "--", NetworkRollback.TIMER),
            Command.exec("rm", "--", NetworkRollback.ARMED),
            Command.exec("sync", "--file-system", "--", NetworkRollback.DIRECTORY))
        .check(
            Guard.that(
                "no rollback is in progress",
                "[ \"$(systemctl show --property ActiveState --value "
                    + NetworkRollback.SERVICE
                    + ")\" != activating ]"))
        .needs(changed(), Condition.newConnection(node))
        .provides(NodeCondition.NETWORK.on(node))
        .build();
  }

  /** The test of a new interface's backup members; empty unless it is an active-backup bond. */
  private Optional<Command> memberTest(
      String name, List<DesiredNetwork> wanted, List<NodeName> before) {
    List<DesiredNetwork> onBond =
        wanted.stream()
            .filter(one -> one.nic().text().equals(name))
            .filter(one -> one.bond().map(Bond::mode).equals(Optional.of(Bond.Mode.ACTIVE_BACKUP)))
            .toList();
    List<Guard> tests =
        Stream.concat(
                onBond.stream().flatMap(one -> peers.guard(node, one, before).stream()),
                Stream.of(answersAgain()))
            .toList();
    return onBond.stream().findFirst().map(one -> BackupMembers.test(one, tests));
  }

  private static Guard isThere(DesiredNetwork wanted) {
    return Guard.that(wanted.shown() + " is configured", String.join("\n", wanted.tests()));
  }

  private static Guard answersAgain() {
    return Guard.that(
        "all peers that answered before the change answer again",
        """
        while read -r peer; do
          tries=0
          until ping -q -c 1 -W 2 "$peer" > /dev/null 2>&1; do
            tries=$((tries + 1))
            [ "$tries" -lt 10 ] || { echo "$peer does not answer any more"; exit 1; }
            sleep 1
          done
        done < %s"""
            .formatted(NetworkRollback.ANSWERED));
  }

  private Step write(List<ManagedFile> files) {
    Step.Builder step =
        Step.node("network", "write", node)
            .says(
                "Make the network configuration persistent",
                "the network is as declared, but is not configured in any file");
    files.forEach(file -> step.guard(unchanged(file.path())));
    return step.runs(files.stream().map(Command::put).toList())
        .needs(NodeCondition.PACKAGES.on(node))
        .build();
  }
}
