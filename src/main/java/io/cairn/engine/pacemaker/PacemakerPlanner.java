package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.SecretFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The planner that sets up Corosync and Pacemaker as the cluster file declares. */
record PacemakerPlanner(Context context, Members members) {
  /** At least 1,024 bits (corosync-keygen(8)). */
  private static final SecretFile KEY = new SecretFile("/etc/corosync/authkey", 128);

  private Optional<PacemakerFacts> seen(NodeName node) {
    return context.facts(node).map(PacemakerFacts::of);
  }

  private static Condition key(NodeName node) {
    return NodeCondition.COROSYNC_KEY.on(node);
  }

  List<Step> steps() {
    // all nodes or none: one half of the cluster would fence the other
    if (members.nodes().stream().anyMatch(node -> context.facts(node).isEmpty())) {
      return List.of();
    }
    if (new PendingReboot(context, members).postponesSetup()) {
      return members.nodes().stream()
          .flatMap(node -> scripts(node, context.facts(node).orElseThrow()).stream())
          .toList();
    }
    List<Step> steps = new ArrayList<>(keys());
    steps.addAll(new WitnessBlock(context).steps());
    members
        .witness()
        .ifPresent(witness -> steps.addAll(new Qdevice(context, members, witness).steps()));
    for (NodeName node : members.nodes()) {
      NodeFacts facts = context.facts(node).orElseThrow();
      scripts(node, facts).ifPresent(steps::add);
      steps.addAll(passwords(node, PacemakerFacts.of(facts)));
    }
    RollingRestart restarts = new RollingRestart(context, members);
    steps.addAll(restarts.steps(members.nodes().stream().map(PacemakerPlanner::key).toList()));
    steps.addAll(new CibUpdate(context, members, restarts.leaveCluster()).steps());
    for (NodeName node : members.nodes()) {
      decide(node).ifPresent(steps::add);
    }
    return steps;
  }

  private List<Step> keys() {
    List<Step> steps = new ArrayList<>();
    Optional<NodeName> having =
        members.nodes().stream()
            .filter(node -> seen(node).flatMap(PacemakerFacts::key).isPresent())
            .findFirst();
    NodeName first = having.orElseGet(() -> members.nodes().getFirst());
    if (having.isEmpty()) {
      steps.add(
          Step.node("pacemaker", "key", first)
              .says("Generate the Corosync authentication key", "there is none")
              .runs(KEY.make())
              .needs(NodeCondition.PACKAGES.on(first))
              .provides(key(first))
              .build());
    }
    Optional<String> sum = seen(first).flatMap(PacemakerFacts::key);
    for (NodeName node : members.nodes()) {
      boolean isSame = having.isPresent() && seen(node).flatMap(PacemakerFacts::key).equals(sum);
      if (!node.equals(first) && !isSame) {
        steps.add(
            Step.node("pacemaker", "carry-key", node)
                .says(
                    "Copy the Corosync authentication key from " + first,
                    "this node has none, or another one")
                .carries(first, KEY.read(), KEY.write())
                .needs(key(first), NodeCondition.PACKAGES.on(node))
                .provides(key(node))
                .build());
      }
    }
    return steps;
  }

  private Optional<Step> scripts(NodeName node, NodeFacts facts) {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    if (members.haveWatchdogs() && !facts.system().packages().containsKey("sbd")) {
      // Debian's package enables it: after a reboot it would reset the survivor of two nodes
      why.add("SBD must not start before it is configured");
      commands.add(Command.exec("systemctl", "disable", "--quiet", "--no-reload", "--", Sbd.UNIT));
    }
    for (ManagedFile file : Scripts.all(members, node, context.engines(), facts)) {
      put(file, facts, commands, why);
    }
    boolean changesUnits =
        Stream.of(Qdevice.DROP_IN, Qdevice.PRIORITY, Sbd.FALLBACK)
            .map(Command::put)
            .anyMatch(commands::contains);
    if (changesUnits && PacemakerFacts.of(facts).decides()) {
      commands.add(UnitCommands.RELOAD);
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.node("pacemaker", "scripts", node)
                .says("Install the resource agents and DRBD handlers", String.join("; ", why))
                .runs(commands)
                .needs(NodeCondition.PACKAGES.on(node))
                .provides(FencePeer.isThere(node))
                .build());
  }

  /** Copies the passwords that another node has; the user was asked for those that no node has. */
  private List<Step> passwords(NodeName node, PacemakerFacts seen) {
    List<Step> steps = new ArrayList<>();
    for (FenceDevice fenceDevice : members.fenceDevices()) {
      if (!seen.hasPassword(fenceDevice)) {
        members.nodes().stream()
            .filter(other -> seen(other).filter(has -> has.hasPassword(fenceDevice)).isPresent())
            .findFirst()
            .ifPresent(
                from ->
                    steps.add(
                        Step.node("pacemaker", "carry-password-" + fenceDevice.key(), node)
                            .says(
                                "Copy the fence password of "
                                    + fenceDevice.words()
                                    + " from "
                                    + from,
                                "this node does not have it")
                            .carries(
                                from,
                                FencePasswordFiles.read(fenceDevice),
                                FencePasswordFiles.write(fenceDevice))
                            .provides(
                                Condition.member(node), NodeCondition.FENCE_PASSWORDS.on(node))
                            .build()));
      }
    }
    return steps;
  }

  /** Adds the command that writes the file, and the reason, where it differs. */
  static void put(ManagedFile file, NodeFacts facts, List<Command> commands, List<String> why) {
    if (!file.isIn(facts)) {
      why.add(file.path() + " is not as declared");
      commands.add(Command.put(file));
    }
  }

  private Optional<Step> decide(NodeName node) {
    return seen(node).filter(PacemakerFacts::decides).isPresent()
        ? Optional.empty()
        : Optional.of(
            Step.node("pacemaker", "decide", node)
                .says("Hand the resources over to Pacemaker", "failover was manual until now")
                .mark(PlanSymbol.CHANGE)
                .effect(Effect.SAFE)
                .runs(
                    Command.script(
                        "mkdir -p \"$(dirname %1$s)\"; : > %1$s; sync %1$s"
                            .formatted(FencePeer.DECIDES)))
                .needs(NodeCondition.PACEMAKER.on(members.nodes().getFirst()))
                .build());
  }
}
