package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Recovery;
import io.cairn.operate.Refusal;
import java.util.Optional;

/** {@code cairn rejoin}: reconnects and resyncs the replicas of a repaired node. */
public record RejoinNode(Invocation invocation, String node, MoveChoices choices) {
  /** With {@code roles}, the resources that prefer the node move back afterwards. */
  public Result run(boolean roles) {
    try (Session session = invocation.changing("cairn rejoin " + node)) {
      NodeName returned = session.node(node);
      Context context = session.emergencySurvey(session.cluster().layers().values());
      if (!context.observed().unreachable().isEmpty()) {
        throw new UserException(
            "both nodes are needed, and one does not answer: "
                + context.observed().unreachable()
                + ". Nothing was changed.");
      }
      session.warnIfStaleAtEnd();
      refuseSplitBrain(context);
      if (!session.run(Recovery.rejoin(context, returned))) {
        return Result.FAILED;
      }
      session.say(
          returned
              + (Recovery.resources(context, returned).isEmpty()
                  ? " is back; it has nothing to resync."
                  : " is back, and both replicas are in sync."));
      Context now = session.survey();
      if (!WitnessUpdate.due(now).run(session)) {
        return Result.FAILED;
      }
      for (Drbd away : Recovery.awayFromHome(now, returned)) {
        if (!roles) {
          session.say(
              away.name()
                  + " stays where it is; to move it back: cairn move "
                  + away.name()
                  + " "
                  + returned);
        } else {
          Result moved = moveBack(session, away, returned);
          if (moved != Result.DONE) {
            return moved;
          }
        }
      }
      return Result.DONE;
    }
  }

  /** The node has rejoined even if the resource cannot move. */
  private Result moveBack(Session session, Drbd away, NodeName home) {
    Context context = session.survey();
    if (PacemakerOperations.isOutsideCluster(home, context)) {
      MaintainNode.awaitMembership(session, home);
      context = session.survey();
    }
    return switch (Move.plan(context, away, home, choices.mode())) {
      case Move.Feasibility.Possible back -> MoveLayer.move(session, back);
      case Move.Feasibility.AlreadyThere _ -> Result.DONE;
      case Refusal(var why, var correction) -> {
        session.reporter().warn(away.name() + " stays where it is: " + why + "\n" + correction);
        yield Result.DONE;
      }
    };
  }

  private static void refuseSplitBrain(Context context) {
    for (Layer layer : context.cluster().layers().values()) {
      Optional<SplitBrain> split =
          layer instanceof Drbd drbd ? Recovery.splitBrain(context, drbd) : Optional.empty();
      if (split.isPresent()) {
        throw new UserException(
            layer.name()
                + switch (split.get().past()) {
                  case COMMON -> " is in a split brain: both sides changed.";
                  case NONE -> " has two replicas with unrelated data.";
                }
                + " See 'cairn resolve "
                + layer.name()
                + " --keep NODE'. Nothing was changed.");
      }
    }
  }
}
