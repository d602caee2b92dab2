package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SequencedSet;

/**
 * The planner that installs missing packages, and keeps the services that they bring from doing
 * harm.
 */
final class PackagePlanner {
  // read by lxc.service (lxc: /etc/default/lxc)
  private static final ManagedFile NO_BRIDGE =
      ManagedFile.block("/etc/default/lxc-net", "lxc-net", "USE_LXC_BRIDGE=\"false\"\n");

  private PackagePlanner() {}

  static List<Step> plan(Context context, NodeName node, NodeFacts facts, NodeNeeds needs) {
    Cluster cluster = context.cluster();
    List<Step> steps = new ArrayList<>();
    SequencedSet<String> missing = needs.missing(cluster, node, facts);
    if (!missing.isEmpty()) {
      // apt rejects package lists that are dated in the future, so the clock is set first
      steps.add(install(cluster, node, missing, facts).needs(TimePlanner.set(context)).build());
    }
    if (says(facts, NodeProbes.WAITS)) {
      steps.add(startWithoutBridge(node));
    }
    if (startsDrbdAtBoot(facts)) {
      steps.add(disableDrbd(node));
    }
    Needrestart.plan(cluster, node, facts).ifPresent(steps::add);
    return steps;
  }

  /**
   * Every other step, on every node, waits for this one: only a download shows whether a package is
   * available, and if it is not, nothing else should have changed. Only service accounts are
   * created earlier, before a package takes their IDs.
   */
  private static Step.Builder install(
      Cluster cluster, NodeName node, SequencedSet<String> missing, NodeFacts facts) {
    List<String> removed =
        TimeFacts.OTHERS.stream()
            .filter(
                name ->
                    missing.contains(NodeNeeds.CHRONY)
                        && facts.system().packages().containsKey(name))
            .toList();
    Step.Builder step =
        Step.node("packages", "install", node)
            .role(StepRole.INSTALLS_PACKAGES)
            .effect(removed.isEmpty() ? Effect.SAFE : Effect.DISRUPTIVE)
            .says(
                "Install "
                    + String.join(", ", missing)
                    + (removed.isEmpty()
                        ? ""
                        : "; chrony replaces the stopped " + String.join(", ", removed)),
                missing.size() == 1 ? "it is not installed" : "they are not installed")
            .runs(commands(missing, facts))
            .needs(NodeCondition.ACCOUNTS.on(node))
            .check(installed(missing));
    List<String> later =
        NodeNeeds.servicePackages(cluster, node).stream()
            .filter(name -> !facts.system().packages().containsKey(name))
            .toList();
    if (!later.isEmpty()) {
      step.runs(Command.script(AptCommands.downloading(later)));
    }
    cluster.nodes().keySet().forEach(other -> step.provides(NodeCondition.PACKAGES.on(other)));
    return step;
  }

  private static List<Command> commands(SequencedSet<String> missing, NodeFacts facts) {
    List<Command> commands = new ArrayList<>();
    commands.add(Command.script(AptCommands.PATIENTLY));
    Distribution.orDebian(facts.system())
        .beforeInstalling()
        .map(Command::script)
        .ifPresent(commands::add);
    if (missing.contains("lxc")) {
      // lxc-net would immediately start a bridge lxcbr0 with its own DHCP server and NAT; Cairn's
      // containers use the bridge that the cluster file names
      commands.add(Command.exec("systemctl", "mask", "--", "lxc-net.service"));
      commands.add(Command.put(NO_BRIDGE));
    }
    // complete an interrupted installation
    commands.add(Command.script(AptCommands.REPAIR));
    if (hasNoLists(facts)) {
      commands.add(Command.exec(AptCommands.apt("update")));
    }
    List<String> first = new ArrayList<>(missing);
    first.remove(NodeNeeds.CHRONY);
    if (!first.isEmpty()) {
      commands.add(Command.script(AptCommands.installing(first, "--no-remove")));
    }
    if (missing.contains(NodeNeeds.CHRONY)) {
      // separately, because chrony may replace systemd-timesyncd, and no other package may remove
      // anything
      commands.add(Command.script(AptCommands.installing(List.of(NodeNeeds.CHRONY))));
    }
    return commands;
  }

  private static boolean hasNoLists(NodeFacts facts) {
    return facts
        .reply(NodeProbes.CANDIDATES)
        .map(Reply::out)
        .filter(NodeProbes::hasNoLists)
        .isPresent();
  }

  private static Guard installed(Collection<String> packages) {
    return Guard.that(
        "every package is installed",
        """
        for package in %s; do
          [ "$(dpkg-query -W -f '${db:Status-Status}' "$package")" = installed ] || { echo "$package is not installed"; exit 1; }
        done"""
            .formatted(Shell.join(List.copyOf(packages))));
  }

  // "enabled" is what is-enabled prints for a unit that starts at boot (systemctl(1))
  private static boolean startsDrbdAtBoot(NodeFacts facts) {
    return says(facts, "enabled");
  }

  private static boolean says(NodeFacts facts, String line) {
    return facts.reply(NodeProbes.SERVICES).stream()
        .flatMap(reply -> reply.out().lines())
        .anyMatch(line::equals);
  }

  private static Step startWithoutBridge(NodeName node) {
    return Step.node("packages", "no-lxc-bridge", node)
        .mark(PlanSymbol.CHANGE)
        .says(
            "Remove a 30 s delay from container startup at boot",
            "lxc.service waits for a bridge that is never created")
        .runs(Command.put(NO_BRIDGE))
        .provides(NodeCondition.PACKAGES.on(node))
        .build();
  }

  private static Step disableDrbd(NodeName node) {
    return Step.node("packages", "disable-drbd", node)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.SAFE)
        .says(
            "Disable drbd.service at boot",
            "it would bring up and promote resources independently of Cairn's units")
        .runs(Command.exec("systemctl", "disable", "--", "drbd.service"))
        .provides(NodeCondition.PACKAGES.on(node))
        .build();
  }
}
