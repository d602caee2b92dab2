package io.cairn.engine.firewall;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.TableWatch;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Firewall;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner for a node's firewall, with a rollback for rules that lock Cairn out. */
record FirewallPlanner(NodeName node, Context context) {
  static final String UNIT = "cairn-firewall.service";

  private static final String BACK = "cairn-firewall-back";

  /** The same confirmation timeout as for a network change, for the same reasons. */
  private static final int SECONDS = 90;

  static final TableWatch WATCH = new TableWatch("firewall", Ruleset.RULES, "inet cairn");

  /** Starts after nftables.service, which deletes all tables first. */
  private static ManagedFile unit() {
    return ManagedFile.whole(
        Units.path(UNIT),
        """
        [Unit]
        Description=Let in only what the cluster needs (Cairn)
        DefaultDependencies=no
        RequiresMountsFor=%1$s
        After=nftables.service
        Wants=network-pre.target
        Before=network-pre.target shutdown.target
        Conflicts=shutdown.target

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/usr/sbin/nft -f %2$s
        ExecStop=-/usr/sbin/nft delete table inet cairn

        [Install]
        WantedBy=sysinit.target
        """
            .formatted(Ruleset.HOME, Ruleset.RULES));
  }

  Ruleset wanted(NodeFacts facts, Firewall firewall) {
    Stream<FirewallPorts> needed =
        context.engines().all().stream().flatMap(engine -> engine.ports(node, context).stream());
    return new Ruleset(
        FirewallFacts.of(facts).loginPorts(),
        InstalledRules.of(facts)
            .withOmitted(
                Stream.concat(needed, firewall.open().stream()).distinct().toList(), context));
  }

  List<Step> steps(NodeFacts facts) {
    return context
        .cluster()
        .firewall()
        .map(firewall -> declared(facts, wanted(facts, firewall)))
        .orElseGet(
            () -> facts.file(Ruleset.RULES).found().isPresent() ? List.of(remove()) : List.of());
  }

  private List<Step> declared(NodeFacts facts, Ruleset wanted) {
    FirewallFacts seen = FirewallFacts.of(facts);
    boolean isWritten = wanted.file(Ruleset.RULES).isIn(facts) && unit().isIn(facts);
    List<Step> steps = new ArrayList<>();
    if (!isWritten || !seen.isLoaded() || !seen.isEnabled()) {
      boolean isNew = facts.file(Ruleset.RULES).isMissing();
      steps.add(
          change(wanted, isNew, why(facts, wanted, isNew, isWritten))
              .effect(isNew && !closed(seen, wanted).isEmpty() ? Effect.DISRUPTIVE : Effect.SAFE)
              .build());
      steps.add(confirm());
    }
    WATCH.step(node, facts).ifPresent(steps::add);
    return steps;
  }

  private static String why(NodeFacts facts, Ruleset wanted, boolean isNew, boolean isWritten) {
    if (!isNew) {
      List<String> closed = InstalledRules.of(facts).closedBy(wanted);
      return isWritten
          ? "the table was changed or deleted by hand"
          : "the rules on the node differ from these"
              + (closed.isEmpty() ? "" : "; no longer reachable: " + String.join(", ", closed));
    }
    List<String> shut = closed(FirewallFacts.of(facts), wanted);
    return shut.isEmpty()
        ? "all ports are open now"
        : "all ports are open now; no longer reachable: " + String.join(", ", shut);
  }

  private static List<String> closed(FirewallFacts seen, Ruleset wanted) {
    return seen.listening().stream()
        .filter(listener -> !wanted.includes(listener.transport(), listener.port()))
        .filter(listener -> listener.port() != 68 && listener.port() != 546)
        .filter(listener -> !seen.isForwarded(listener))
        .map(FirewallFacts.Listener::toString)
        .toList();
  }

  private Step.Builder change(Ruleset wanted, boolean isNew, String why) {
    String open =
        Stream.concat(Stream.of("SSH"), wanted.openings().stream().map(FirewallPlanner::shown))
            .distinct()
            .collect(Collectors.joining(", "));
    return Step.node("firewall", "change", node)
        .mark(isNew ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
        .says(
            "Allow only "
                + open
                + "; unless confirmed, this is rolled back after "
                + SECONDS
                + " s",
            why)
        .runs(
            Command.put(wanted.file(Ruleset.TRIED)),
            Command.script(
                Script.of(
                        """
                        systemctl stop -- @unit@.timer 2> /dev/null || true
                        systemd-run --quiet --collect --unit=@unit@ --on-active=@seconds@ --timer-property=AccuracySec=1 \\
                          /bin/sh -c 'if [ -e @rules@ ]; then nft -f @rules@; else nft delete table inet cairn; fi'
                        systemctl --quiet is-active -- @unit@.timer
                        nft -f @candidate@""")
                    .withShell("unit", BACK)
                    .withShell("seconds", SECONDS)
                    .withShell("rules", Ruleset.RULES)
                    .withShell("candidate", Ruleset.TRIED)
                    .text()))
        .needs(NodeCondition.PACKAGES.on(node))
        .provides(tried());
  }

  private static String shown(FirewallPorts opening) {
    if (opening.purpose() != PortPurpose.DECLARED) {
      return opening.what();
    }
    return opening.ports()
        + (opening.transport() == FirewallPorts.Transport.UDP ? "/udp" : "")
        + opening.from().stream().map(source -> " from " + source).collect(Collectors.joining());
  }

  private Condition tried() {
    return NodeCondition.UNCONFIRMED_FIREWALL.on(node);
  }

  private Step confirm() {
    return Step.node("firewall", "confirm", node)
        .mark(PlanSymbol.CHANGE)
        .says(
            "Confirm the firewall rules over a new SSH connection",
            "rules that lock Cairn out are rolled back automatically")
        .guard(
            Guard.that(
                "the rules wait for their confirmation",
                "systemctl --quiet is-active -- " + BACK + ".timer"))
        .runs(
            Command.exec("systemctl", "stop", "--", BACK + ".timer"),
            Command.exec("mv", "--", Ruleset.TRIED, Ruleset.RULES),
            // after a flush in the meantime, the former rules are loaded
            Command.exec("nft", "-f", Ruleset.RULES),
            Command.script(FirewallFacts.LIST + " > " + FirewallFacts.LISTING),
            Command.put(unit()),
            UnitCommands.enable(UNIT),
            UnitCommands.renew(UNIT),
            Command.exec("systemctl", "start", "--", UNIT))
        .check(
            Guard.that(
                "the table is loaded", FirewallFacts.LIST + " | cmp - " + FirewallFacts.LISTING))
        .needs(tried(), Condition.newConnection(node))
        // so that new services are reachable from the start
        .provides(NodeCondition.NETWORK.on(node))
        .build();
  }

  private Step remove() {
    List<Command> commands = new ArrayList<>();
    commands.add(Command.script(TableWatch.removal(WATCH.name()).strip()));
    commands.add(Command.exec("systemctl", "disable", "--quiet", "--now", "--", UNIT));
    commands.add(Command.exec("rm", "-r", "--", Ruleset.HOME, Units.path(UNIT)));
    commands.add(UnitCommands.RELOAD);
    return Step.node("firewall", "remove", node)
        .mark(PlanSymbol.CHANGE)
        .says("Remove the firewall", "the cluster file no longer declares one")
        .runs(commands)
        .build();
  }
}
