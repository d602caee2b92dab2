package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Move;
import io.cairn.operate.Refusal;
import java.util.Optional;

/** {@code cairn move}: the planned switchover of a DRBD resource and its stack. */
public record MoveLayer(Invocation invocation, String layer, String node, MoveChoices choices) {
  public MovePreview dryRun() {
    try (Session session = invocation.reading()) {
      Optional<MovePreview> address =
          new MoveAddress(session).plan(session.layer(layer), session.node(node));
      if (address.isPresent()) {
        return address.get();
      }
      Cluster cluster = session.cluster();
      return switch (plan(session)) {
        case Move.Feasibility.AlreadyThere(var base, var there) ->
            new MovePreview.AlreadyThere(cluster, base.name(), there);
        case Refusal(var why, var correction) ->
            new MovePreview.Impossible(cluster, why, correction);
        case Move.Feasibility.Possible move ->
            new MovePreview.Possible(
                cluster, move.base().name(), move.to(), move.notices(), move.plan());
      };
    }
  }

  public Result run() {
    try (Session session = invocation.changing("cairn move " + layer + " " + node)) {
      Optional<Result> address =
          new MoveAddress(session).run(session.layer(layer), session.node(node), invocation);
      if (address.isPresent()) {
        return address.get();
      }
      return switch (plan(session)) {
        case Move.Feasibility.AlreadyThere(var base, var there) -> {
          session.say(new MovePreview.AlreadyThere(session.cluster(), base.name(), there).text());
          yield Result.DONE;
        }
        case Refusal(var why, var correction) -> throw UserException.refused(why, correction);
        case Move.Feasibility.Possible move -> {
          move.notices().forEach(session::say);
          boolean attended = invocation.frontend().approver().isAttended();
          session.require(
              move.shortage().isPresent()
                  ? Approval.ofShortage(invocation.yes(), attended)
                  : Approval.ofInterruption(move.plan(), invocation.yes(), attended),
              move.plan());
          yield runApproved(session, move);
        }
      };
    }
  }

  private Move.Feasibility plan(Session session) {
    Layer moving = session.layer(layer);
    NodeName to = session.node(node);
    Context now = session.survey();
    return Move.failsBackTo(now, moving)
        .filter(home -> !home.equals(to))
        .<Move.Feasibility>map(
            home ->
                new Refusal(
                    "with 'failback: true', Pacemaker would move it back to " + home + " at once.",
                    "Change its 'prefer' and apply, or: cairn maintain " + home))
        .orElseGet(() -> Move.plan(now, moving, to, choices.mode()));
  }

  /** Runs a move that needs no approval of its own. */
  static Result move(Session session, Move.Feasibility.Possible move) {
    move.notices().forEach(session::say);
    return runApproved(session, move);
  }

  private static Result runApproved(Session session, Move.Feasibility.Possible move) {
    switch (Move.run(session.connection(), move)) {
      case Move.Outcome.Migrated(var took) -> {
        session.say(
            "%s moved from %s to %s; its VM was migrated live in %.1f s."
                .formatted(move.base().name(), move.from(), move.to(), took.toMillis() / 1000.0));
        return Result.DONE;
      }
      case Move.Outcome.NotMigrated(var failed, var cancelled, var running) -> {
        session.reportIncomplete(failed);
        if (!cancelled.isComplete()) {
          session.reportIncomplete(cancelled);
        }
        session.reporter().warn(afterMigration(running, move.to()));
      }
      case Move.Outcome.Moved(var downtime) -> {
        session.say(
            "%s moved from %s to %s; its layers were down for %.1f s."
                .formatted(
                    move.base().name(), move.from(), move.to(), downtime.toMillis() / 1000.0));
        groupNotice(session.cluster().groupOf(move.base()), move).ifPresent(session::say);
        return Result.DONE;
      }
      case Move.Outcome.NotBegun(var failed) -> {
        session.reportIncomplete(failed);
        session.reporter().warn("not moved; Cairn has stopped nothing. See 'cairn status'.");
      }
      case Move.Outcome.WentBack(var failed, var downtime) -> {
        session.reportIncomplete(failed);
        session
            .reporter()
            .warn(
                "not moved; everything runs on %s again, after %.1f s."
                    .formatted(move.from(), downtime.toMillis() / 1000.0));
      }
      case Move.Outcome.Spared(var failed, var slow, var node) -> {
        session.reportIncomplete(failed);
        session
            .reporter()
            .warn(
                ("not moved: %1$s was not killed, and may still be shutting down on %2$s; see 'cairn status'. If %1$s stays"
                        + " off, 'cairn apply' starts it. Raise its stop-timeout, or repeat with --force, which kills it.")
                    .formatted(slow, node));
      }
      case Move.Outcome.Stranded(var failed, var back) -> {
        session.reportIncomplete(failed);
        session.reportIncomplete(back);
        session
            .reporter()
            .warn(
                "not moved, and the rollback failed too: see 'cairn status' now; 'cairn apply' starts the stopped layers.");
      }
    }
    return Result.FAILED;
  }

  private static Optional<String> groupNotice(DrbdGroup group, Move.Feasibility.Possible move) {
    if (!group.hasSeveral()) {
      return Optional.empty();
    }
    boolean wasSplit = move.shifts().size() < group.members().size();
    return Optional.of(
        "%s are primary on %s.%s"
            .formatted(
                group.names(),
                move.to(),
                wasSplit ? " To start the layers that were not running: cairn apply" : ""));
  }

  private static String afterMigration(Optional<NodeName> running, NodeName target) {
    if (running.isEmpty()) {
      return "the live migration did not complete, and the VM is not known to run: see 'cairn status' now.";
    }
    return running.get().equals(target)
        ? "the VM runs on " + target + ", but not every step has succeeded: see 'cairn status'."
        : "not moved; the VM runs on "
            + running.get()
            + ". With --offline it is restarted on "
            + target
            + " instead.";
  }
}
