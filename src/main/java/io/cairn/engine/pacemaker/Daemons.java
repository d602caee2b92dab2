package io.cairn.engine.pacemaker;

import io.cairn.contract.FencePeer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Corosync, Pacemaker, qdevice and SBD on one node: configured, enabled, running. */
record Daemons(Members members, NodeName node, NodeFacts facts) {
  private PacemakerFacts seen() {
    return PacemakerFacts.of(facts);
  }

  private CorosyncConfig corosync() {
    return new CorosyncConfig(members);
  }

  /** The files of SBD; none without watchdogs. */
  static List<ManagedFile> sbdFiles(Members members) {
    return members.haveWatchdogs() ? new Sbd(Timing.of(members)).files() : List.of();
  }

  /** Whether SBD is switched on or off, or gets another timeout. */
  boolean changesSbd() {
    if (!members.haveWatchdogs()) {
      return seen().hasSbdOfCairn();
    }
    return !seen().startsWithCorosync(Sbd.UNIT)
        || (seen().isUp() && !seen().isActive(Sbd.UNIT))
        || sbdFiles(members).stream().anyMatch(file -> !file.isIn(facts));
  }

  /** Corosync can reload its token timeout; a quorum device and SBD are read only at its start. */
  private boolean needsRestart() {
    boolean isReloadable = corosync().differsInTimes(facts);
    return !seen().isUp() || !isReloadable || changesSbd();
  }

  /** Whether the step takes the node out of a cluster that manages resources, for a moment. */
  boolean leavesCluster() {
    return needsRestart() && seen().isUp() && seen().decides();
  }

  boolean usesWitness() {
    return seen().startsWithCorosync(Qdevice.UNIT);
  }

  /** The step, without its dependencies on other steps; empty if everything is as declared. */
  Optional<Step.Builder> step() {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    configure(commands, why);
    boolean isOther = !corosync().file().isIn(facts);
    if (needsRestart()) {
      if (why.isEmpty()) {
        why.add("Corosync or Pacemaker does not run");
      }
      commands.addAll(restart());
    } else {
      if (commands.contains(Qdevice.ENABLE)) {
        commands.add(UnitCommands.RELOAD);
      }
      if (isOther) {
        commands.add(Command.exec("corosync-cfgtool", "-R"));
      }
    }
    if (members.witness().isPresent() && (needsRestart() || !seen().isActive(Qdevice.UNIT))) {
      if (why.isEmpty()) {
        why.add("corosync-qdevice does not run");
      }
      commands.add(Command.script(Scripts.text("await-witness.sh")));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.node("pacemaker", "prepare", node)
            .says("Set up Corosync and Pacemaker", String.join("; ", why))
            .runs(commands)
            .needs(
                NodeCondition.PACKAGES.on(node),
                NodeCondition.NETWORK.on(node),
                NodeCondition.HOSTS.on(node),
                FencePeer.isThere(node))
            .provides(Condition.member(node));
    members
        .witness()
        .ifPresent(witness -> step.needs(Qdevice.serves(witness), Qdevice.certified(node)));
    step.needs(Condition.tunnels(node, members.cluster()));
    if (isOther) {
      step.guard(corosync().fitsTheLinks(node));
      members.nodes().forEach(each -> step.needs(NodeCondition.NETWORK.on(each)));
    }
    if (members.haveWatchdogs() && changesSbd()) {
      step.guard(Sbd.WATCHDOG_IS_FREE);
    }
    if (leavesCluster()) {
      // the resources are in maintenance mode meanwhile, and keep running
      step.mark(PlanSymbol.CHANGE).effect(Effect.DISRUPTIVE).runs(Command.script(rejoined()));
    }
    return Optional.of(step);
  }

  private void configure(List<Command> commands, List<String> why) {
    PacemakerPlanner.put(corosync().file(), facts, commands, why);
    sbdFiles(members).forEach(file -> PacemakerPlanner.put(file, facts, commands, why));
    if (!seen().startsAtBoot()) {
      why.add("they do not start at boot");
      commands.add(UnitCommands.enable("corosync.service", "pacemaker.service"));
    }
    boolean hasWitness = members.witness().isPresent();
    if (hasWitness != seen().startsWithCorosync(Qdevice.UNIT)) {
      why.add(hasWitness ? "corosync-qdevice is not enabled" : "corosync-qdevice is enabled");
      commands.add(hasWitness ? Qdevice.ENABLE : Qdevice.DISABLE);
    }
    if (changesSbd()) {
      why.add(members.haveWatchdogs() ? "SBD is not as declared" : "SBD is enabled");
    }
  }

  // a package starts Corosync as a cluster of one node; SBD stops and starts with Corosync
  private List<Command> restart() {
    List<Command> commands = new ArrayList<>();
    if (leavesCluster()) {
      commands.add(Command.script(FencePeer.DISTRUST_WATCHDOGS));
    }
    commands.add(Command.exec("systemctl", "stop", "--", "pacemaker.service", "corosync.service"));
    if (changesSbd()) {
      commands.addAll(members.haveWatchdogs() ? Sbd.ENABLE : Sbd.DISABLE);
    }
    commands.add(UnitCommands.RELOAD);
    commands.add(Command.exec("systemctl", "start", "--", "corosync.service", "pacemaker.service"));
    return commands;
  }

  /** Shell that waits until the node has rejoined, before the next node leaves. */
  private String rejoined() {
    return """
        waited=0
        until crm_mon --one-shot --output-as=xml 2> /dev/null | grep '<node name="%s" .* online="true"' | grep -q ' pending="false"'; do
          [ $waited -lt 180 ] || { echo 'the node did not rejoin the cluster' >&2; exit 1; }
          [ $((waited %% 10)) != 9 ] || progress 'waiting for the node to rejoin the cluster'
          waited=$((waited + 1)); sleep 1
        done
        crm_resource --wait --timeout=60 > /dev/null 2>&1 || true"""
        .formatted(node);
  }
}
