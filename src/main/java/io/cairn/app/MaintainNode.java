package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.contract.OmittedLayers;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Recovery;
import io.cairn.operate.Refusal;
import io.cairn.plan.Plan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** {@code cairn maintain}: evacuates a node for maintenance, and returns it to service. */
public record MaintainNode(Invocation invocation, String name, MoveChoices choices) {
  public Result begin() {
    try (Session session = invocation.changing("cairn maintain " + name)) {
      Result result =
          evacuate(
              session,
              session.node(name),
              choices.mode(),
              Approval.ofShortage(invocation.yes(), invocation.frontend().approver().isAttended()));
      if (result == Result.DONE) {
        session.say(
            "%1$s runs nothing that another node can run. Afterwards: cairn maintain %1$s --done"
                .formatted(name));
      }
      return result;
    }
  }

  public Result end() {
    try (Session session = invocation.changing("cairn maintain " + name)) {
      Result result = returnToService(session, session.node(name), choices.mode());
      if (result == Result.DONE) {
        session.say(name + " is back in service.");
      }
      return result;
    }
  }

  static Result evacuate(Session session, NodeName node, Move.Mode mode) {
    return evacuate(session, node, mode, new Approval.NotNeeded());
  }

  private static Result evacuate(
      Session session, NodeName node, Move.Mode mode, Approval ofShortage) {
    Context context = session.survey();
    Optional<String> needed = PacemakerOperations.whyNeededForQuorum(node, context);
    if (needed.isPresent()) {
      throw new UserException(
          "%s, so the cluster would lose quorum without %s. Repair that first; nothing was changed."
              .formatted(needed.get(), node));
    }
    Optional<String> stays = PacemakerOperations.whyOmittedResourceStays(node, context);
    if (stays.isPresent()) {
      throw new UserException(
          "%s. That resource is not in the cluster file. Nothing was changed.\n%s"
              .formatted(stays.get(), OmittedLayers.CORRECTION));
    }
    List<MemoryShortage> shortages = shortages(context, node);
    session.expect(() -> evacuationPlans(session, context, node, mode));
    if (!shortages.isEmpty()) {
      shortages.forEach(shortage -> session.say(shortage.notice()));
      if (!ofShortage.isGiven()) {
        session.say("This is the first move. Any others follow without a question.");
        session.require(ofShortage, evacuationPlans(session, context, node, mode).getFirst());
      }
    }
    for (Drbd resource : Recovery.inUse(context, node)) {
      // an earlier move may have included it; Pacemaker stops a dual-primary one at standby
      Context now = session.survey();
      if (resource.isShared() || !Recovery.inUse(now, node).contains(resource)) {
        continue;
      }
      Result moved = moveAway(session, now, resource, node, mode);
      if (moved != Result.DONE) {
        return moved;
      }
    }
    Result addresses = new MoveAddress(session).evacuate(node, context);
    return addresses == Result.DONE ? Result.of(standby(session, node, true)) : addresses;
  }

  /** Sums all moves, since each alone may fit. Refuses if a running guest would stay off. */
  static List<MemoryShortage> shortages(Context context, NodeName node) {
    Map<NodeName, List<Drbd>> arriving = new LinkedHashMap<>();
    for (Drbd resource : Recovery.inUse(context, node)) {
      context.cluster().nodesOf(resource).stream()
          .filter(other -> !other.equals(node) && !resource.isShared())
          .findFirst()
          .ifPresent(to -> arriving.computeIfAbsent(to, _ -> new ArrayList<>()).add(resource));
    }
    List<MemoryShortage> shortages = new ArrayList<>();
    arriving.forEach(
        (to, resources) -> {
          MemoryBudget budget = new MemoryBudget(to, context);
          Optional<Refusal> refusal = budget.moveObstacle(resources).map(Move::withoutMemory);
          if (refusal.isPresent()) {
            throw UserException.refused(refusal.get().why(), refusal.get().correction());
          }
          budget.with(resources).ifPresent(shortages::add);
        });
    return shortages;
  }

  /** The plans of {@link #evacuate}, as far as that survey shows them. */
  private static List<Plan> evacuationPlans(
      Session session, Context context, NodeName node, Move.Mode mode) {
    List<Plan> plans =
        new ArrayList<>(
            movePlans(
                Recovery.inUse(context, node).stream()
                    .map(resource -> feasibility(context, resource, node, mode))
                    .toList()));
    plans.addAll(new MoveAddress(session).evacuationPlans(node, context));
    plans.add(Plan.of(PacemakerOperations.standby(node, true, context)));
    return plans;
  }

  /** The plans of the possible moves, except for a resource that an earlier move includes. */
  private static List<Plan> movePlans(List<Move.Feasibility> moves) {
    List<Plan> plans = new ArrayList<>();
    Set<Drbd> moved = new HashSet<>();
    for (Move.Feasibility feasibility : moves) {
      if (feasibility instanceof Move.Feasibility.Possible move && !moved.contains(move.base())) {
        plans.add(move.plan());
        move.shifts().forEach(shift -> moved.add(shift.resource()));
      }
    }
    return plans;
  }

  private static Result moveAway(
      Session session, Context context, Drbd resource, NodeName node, Move.Mode mode) {
    return switch (feasibility(context, resource, node, mode)) {
      case Move.Feasibility.Possible possible -> MoveLayer.move(session, possible);
      case Move.Feasibility.AlreadyThere _ -> Result.DONE;
      case Refusal(var why, var correction) ->
          throw new UserException(
              resource.name() + " stays active on " + node + ": " + why + "\n" + correction);
    };
  }

  /** The move to the first other node that can take the resource, or else the last refusal. */
  private static Move.Feasibility feasibility(
      Context context, Drbd resource, NodeName node, Move.Mode mode) {
    Move.Feasibility feasibility =
        new Refusal(
            "it has no replica on another node.", "Add a second node to it in the cluster file.");
    for (NodeName other : context.cluster().nodesOf(resource)) {
      if (!other.equals(node) && feasibility instanceof Refusal) {
        feasibility = Move.plan(context, resource, other, mode);
      }
    }
    return feasibility;
  }

  static Result returnToService(Session session, NodeName node, Move.Mode mode) {
    Context context = session.survey();
    if (PacemakerOperations.isDown(node, context)) {
      throw new UserException(
          "Pacemaker runs on no node, so %s stays in standby. 'cairn apply' starts it; then run this again."
              .formatted(node));
    }
    session.expect(() -> returnPlans(context, node, mode));
    if (!standby(session, node, false)) {
      return Result.FAILED;
    }
    for (Drbd away : Recovery.awayFromHome(context, node)) {
      if (Move.failsBack(context.cluster(), away)) {
        session.say(
            "Pacemaker moves "
                + away.name()
                + " back ('failback: true'), unless the nodes differ (HA-29).");
        continue;
      }
      switch (Move.plan(onceRejoined(session, node), away, node, mode)) {
        case Move.Feasibility.Possible back -> {
          Result moved = MoveLayer.move(session, back);
          if (moved != Result.DONE) {
            return moved;
          }
        }
        case Refusal(var why, var correction) -> throw new UserException(why + "\n" + correction);
        case Move.Feasibility.AlreadyThere _ -> {}
      }
    }
    return Result.DONE;
  }

  /** The plans of {@link #returnToService}. No move to a node in standby can be planned yet. */
  private static List<Plan> returnPlans(Context context, NodeName node, Move.Mode mode) {
    List<Plan> plans = new ArrayList<>();
    plans.add(Plan.of(PacemakerOperations.standby(node, false, context)));
    plans.addAll(
        movePlans(
            Recovery.awayFromHome(context, node).stream()
                .filter(away -> !Move.failsBack(context.cluster(), away))
                .map(away -> Move.plan(context, away, node, mode))
                .toList()));
    return plans;
  }

  /**
   * A node that has just booted reports standby from its own CIB until it has joined the cluster.
   */
  private static Context onceRejoined(Session session, NodeName node) {
    Context context = session.survey();
    if (isAvailable(node, context)) {
      return context;
    }
    if (!awaitMembership(session, node)) {
      throw new UserException(
          node + " has not rejoined the cluster. See 'cairn status', then run this again.");
    }
    return session.survey();
  }

  /** Waits until Pacemaker can run resources on the node; false if it still cannot. */
  static boolean awaitMembership(Session session, NodeName node) {
    session.say("Waiting for " + node + " to rejoin the cluster.");
    return session.connection().await(Duration.ofMinutes(3), now -> isAvailable(node, now));
  }

  private static boolean isAvailable(NodeName node, Context context) {
    return !context.isInStandby(node) && !PacemakerOperations.isOutsideCluster(node, context);
  }

  /** Sets or clears Pacemaker's standby attribute, if Pacemaker is running. */
  static boolean standby(Session session, NodeName node, boolean on) {
    Plan plan = Plan.of(PacemakerOperations.standby(node, on, session.survey()));
    return plan.isEmpty() || session.run(plan);
  }
}
