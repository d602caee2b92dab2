package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.FencePeer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The order in which the nodes' daemons are set up, so that no running node loses quorum. */
record RollingRestart(Context context, Members members) {
  private List<Daemons> all() {
    return members.nodes().stream()
        .flatMap(
            node -> context.facts(node).map(facts -> new Daemons(members, node, facts)).stream())
        .toList();
  }

  /** Whether a node of the running cluster restarts its daemons. */
  boolean leaveCluster() {
    return all().stream().anyMatch(Daemons::leavesCluster);
  }

  /** DLM stops with Corosync, and the file system with DLM. */
  Optional<Finding> refusal() {
    return leaveCluster() && members.resources().stream().anyMatch(Drbd::isShared)
        ? Optional.of(
            Finding.error(Code.HA_RESTART_UNDER_GFS2)
                .at(Location.of(members.cluster().name().text()))
                .saw("a change that Corosync reads only at its start", "")
                .because(
                    "The file system would be unmounted behind Pacemaker's back.",
                    "Plan a downtime. Run this on all nodes, and then apply:\n  systemctl stop pacemaker"))
        : Optional.empty();
  }

  /**
   * One node after the other, once those that were down have joined. Without the witness's vote,
   * the node that stays would lose quorum and be reset: then Pacemaker stops on all nodes first,
   * which makes SBD stop watching the quorum.
   */
  List<Step> steps(List<Condition> keys) {
    List<Step> steps = new ArrayList<>();
    boolean isAllAtOnce = leaveCluster() && !hasVote();
    List<Condition> before = new ArrayList<>();
    for (Daemons daemons : all()) {
      if (isAllAtOnce && daemons.leavesCluster()) {
        steps.add(stop(daemons.node()));
        steps.add(leave(daemons.node()));
        before.add(left(daemons.node()));
      } else if (!daemons.leavesCluster()) {
        before.add(Condition.member(daemons.node()));
      }
    }
    for (Daemons daemons : all()) {
      List<Condition> needs =
          daemons.leavesCluster() ? List.copyOf(before) : joinedBefore(daemons.node());
      daemons.step().ifPresent(step -> steps.add(step.needs(keys).needs(needs).build()));
      if (daemons.leavesCluster() && !isAllAtOnce) {
        before.add(Condition.member(daemons.node()));
      }
    }
    return steps;
  }

  /**
   * Whether the nodes have the witness's vote. Also true if there is no witness yet: with two_node,
   * one node keeps quorum alone.
   */
  private boolean hasVote() {
    return all().stream()
        .filter(Daemons::usesWitness)
        .allMatch(
            daemons ->
                PacemakerFacts.of(daemons.facts()).reachesWitness()
                    && members.witness().stream()
                        .noneMatch(
                            witness ->
                                new Qdevice(context, members, witness)
                                    .needsCertificate(daemons.node())));
  }

  /**
   * A running node waits for those that are down. It may have quorum only from 'cairn failover',
   * which a reload ends; and a joining node would lose its quorum if this one stopped.
   */
  private List<Condition> joinedBefore(NodeName node) {
    List<NodeName> down =
        all().stream()
            .filter(daemons -> !PacemakerFacts.of(daemons.facts()).isUp())
            .map(Daemons::node)
            .toList();
    return down.contains(node) ? List.of() : down.stream().map(Condition::member).toList();
  }

  private static Condition stopped(NodeName node) {
    return NodeCondition.PACEMAKER_STOPPED.on(node);
  }

  private Step stop(NodeName node) {
    Step.Builder step =
        Step.node("pacemaker", "stop", node)
            .says(
                "Stop Pacemaker, and leave the services running", "the witness has no vote to give")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .runs(
                Command.script(FencePeer.DISTRUST_WATCHDOGS),
                Command.exec("systemctl", "stop", "--", "pacemaker.service"))
            .needs(joinedBefore(node))
            .provides(stopped(node));
    // as late as possible, since there is no failover meanwhile
    members
        .nodes()
        .forEach(each -> step.needs(Qdevice.certified(each), NodeCondition.PACKAGES.on(each)));
    return step.build();
  }

  private static Condition left(NodeName node) {
    return NodeCondition.COROSYNC_STOPPED.on(node);
  }

  /** A restarted node that got quorum from this Corosync would reset itself when that stops. */
  private Step leave(NodeName node) {
    return Step.node("pacemaker", "stop-corosync", node)
        .says("Stop Corosync", "Pacemaker is stopped on all nodes")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.exec("systemctl", "stop", "--", "corosync.service"))
        .needs(members.nodes().stream().map(RollingRestart::stopped).toList())
        .provides(left(node))
        .build();
  }
}
