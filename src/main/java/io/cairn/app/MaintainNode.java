package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.Context;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Recovery;
import io.cairn.plan.Plan;
import java.time.Duration;
import java.util.Optional;

/** {@code cairn maintain}: evacuates a node for maintenance, and returns it to service. */
public record MaintainNode(Invocation invocation, String name, boolean offline) {
  public Result begin() {
    try (Session session = invocation.changing("cairn maintain " + name)) {
      Result result = evacuate(session, session.node(name), MoveLayer.mode(offline));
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
      Result result = returnToService(session, session.node(name), MoveLayer.mode(offline));
      if (result == Result.DONE) {
        session.say(name + " is back in service.");
      }
      return result;
    }
  }

  static Result evacuate(Session session, NodeName node, Move.Mode mode) {
    Context context = session.survey();
    Optional<String> needed = PacemakerOperations.whyNeededForQuorum(node, context);
    if (needed.isPresent()) {
      throw new UserException(
          "%s, so the cluster would lose quorum without %s. Repair that first; nothing was changed."
              .formatted(needed.get(), node));
    }
    for (Layer.Drbd resource : Recovery.inUse(context, node)) {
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

  private static Result moveAway(
      Session session, Context context, Layer.Drbd resource, NodeName node, Move.Mode mode) {
    String why = "";
    for (NodeName other : context.cluster().nodesOf(resource)) {
      if (!other.equals(node)) {
        switch (Move.plan(context, resource, other, mode)) {
          case Move.Prospect.Possible possible -> {
            return MoveLayer.move(session, possible);
          }
          case Move.Prospect.Impossible(var reason, var correction) ->
              why = reason + "\n" + correction;
          case Move.Prospect.AlreadyThere _ -> {
            return Result.DONE;
          }
        }
      }
    }
    throw new UserException(resource.name() + " stays active on " + node + ": " + why);
  }

  static Result returnToService(Session session, NodeName node, Move.Mode mode) {
    Context context = session.survey();
    if (PacemakerOperations.isDown(node, context)) {
      throw new UserException(
          "Pacemaker runs on no node, so %s stays in standby. 'cairn apply' starts it; then run this again."
              .formatted(node));
    }
    if (!standby(session, node, false)) {
      return Result.FAILED;
    }
    for (Layer.Drbd away : Recovery.awayFromHome(context, node)) {
      if (Move.failsBack(context.cluster(), away)) {
        session.say("Pacemaker moves " + away.name() + " back ('failback: true').");
        continue;
      }
      switch (Move.plan(onceRejoined(session, node), away, node, mode)) {
        case Move.Prospect.Possible back -> {
          Result moved = MoveLayer.move(session, back);
          if (moved != Result.DONE) {
            return moved;
          }
        }
        case Move.Prospect.Impossible(var why, var correction) ->
            throw new UserException(why + "\n" + correction);
        case Move.Prospect.AlreadyThere _ -> {}
      }
    }
    return Result.DONE;
  }

  /**
   * A node that has just booted reports standby from its own CIB until it has joined the cluster.
   */
  private static Context onceRejoined(Session session, NodeName node) {
    Context context = session.survey();
    if (!context.isInStandby(node)) {
      return context;
    }
    session.say("Waiting for " + node + " to rejoin the cluster.");
    if (!session.connection().await(Duration.ofMinutes(3), now -> !now.isInStandby(node))) {
      throw new UserException(
          node + " has not rejoined the cluster. See 'cairn status', then run this again.");
    }
    return session.survey();
  }

  /** Sets or clears Pacemaker's standby attribute, if Pacemaker is running. */
  private static boolean standby(Session session, NodeName node, boolean on) {
    Plan plan = Plan.of(PacemakerOperations.standby(node, on, session.survey()));
    return plan.isEmpty() || session.run(plan);
  }
}
