package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.export.LostWrites;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Cluster;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.ManualFailover;
import io.cairn.operate.Refusal;
import io.cairn.plan.Plan;
import io.cairn.view.terminal.Prose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code cairn failover}: the takeover of a stack from a dead node, by the operator.
 *
 * @param dead the nodes that the operator declares dead
 * @param dataLoss the layers whose stale replica may be promoted
 */
public record FailOver(
    Invocation invocation, String layer, String node, List<String> dead, List<String> dataLoss) {
  public FailOver {
    dead = List.copyOf(dead);
    dataLoss = List.copyOf(dataLoss);
  }

  public MovePreview dryRun() {
    try (Session session = invocation.reading()) {
      Optional<MovePreview> address =
          new MoveAddress(session).plan(session.layer(layer), session.node(node));
      if (address.isPresent()) {
        return address.get();
      }
      Cluster cluster = session.cluster();
      Context context = session.failoverSurvey(session.layer(layer));
      return switch (plan(session, context)) {
        case ManualFailover.Feasibility.AlreadyThere(var base, var there) -> {
          Plan update = WitnessUpdate.due(context).plan();
          yield update.isEmpty()
              ? new MovePreview.AlreadyThere(cluster, base.name(), there)
              : new MovePreview.Possible(cluster, base.name(), there, List.of(), update);
        }
        case Refusal(var why, var correction) ->
            new MovePreview.Impossible(cluster, why, correction);
        case ManualFailover.Feasibility.NoProof(var other, var life) ->
            new MovePreview.Impossible(cluster, noProof(other, life), powerOff(other));
        case ManualFailover.Feasibility.Possible takeover ->
            new MovePreview.Possible(
                cluster,
                takeover.base().name(),
                takeover.to(),
                Stream.concat(takeover.grounds().stream(), takeover.doubts().stream()).toList(),
                block(takeover, context).then(takeover.plan()));
      };
    }
  }

  public Result run() {
    long begun = System.nanoTime();
    try (Session session = invocation.changing("cairn failover " + layer + " " + node)) {
      Optional<Result> address =
          new MoveAddress(session).run(session.layer(layer), session.node(node), invocation);
      if (address.isPresent()) {
        return address.get();
      }
      Context context = session.failoverSurvey(session.layer(layer));
      session.warnIfStaleAtEnd();
      return switch (plan(session, context)) {
        case ManualFailover.Feasibility.AlreadyThere(var base, var there) ->
            repeat(
                session,
                context,
                new MovePreview.AlreadyThere(session.cluster(), base.name(), there));
        case Refusal(var why, var correction) -> throw UserException.refused(why, correction);
        case ManualFailover.Feasibility.NoProof(var other, var life) ->
            throw UserException.refused(noProof(other, life), powerOff(other));
        case ManualFailover.Feasibility.Possible takeover ->
            takeOver(session, takeover, block(takeover, context), begun);
      };
    }
  }

  /** After a failover, only the witness's block can still be due. */
  private Result repeat(Session session, Context context, MovePreview.AlreadyThere there) {
    WitnessUpdate update = WitnessUpdate.due(context);
    if (update.plan().isEmpty()) {
      session.say(there.text());
      session.reporter().findings(new WitnessBlock(context).findings().toList());
      return Result.DONE;
    }
    session.say(there.base() + " is primary on " + there.node() + " already.");
    session.show(update.plan());
    invocation.requireAgreement("Update the witness? Only 'yes' is accepted:", "yes");
    return Result.of(update.run(session));
  }

  private static Plan block(ManualFailover.Feasibility.Possible takeover, Context context) {
    return Plan.of(new WitnessBlock(context).block(takeover.toBlock()));
  }

  private ManualFailover.Feasibility plan(Session session, Context context) {
    Layer wanted = session.layer(layer);
    NodeName to = session.node(node);
    ManualFailover.Word word =
        new ManualFailover.Word(
            dead.stream().map(session::node).collect(Collectors.toSet()),
            dataLoss.stream()
                .flatMap(
                    name -> session.cluster().mobility(session.layer(name)).resource().stream())
                .collect(Collectors.toSet()));
    return ManualFailover.plan(session.connection(), context, wanted, to, word);
  }

  private static String noProof(NodeName other, List<String> signsOfLife) {
    return "there is no proof that " + other + " is dead: " + String.join("; ", signsOfLife) + ".";
  }

  private static String powerOff(NodeName other) {
    return "If it still runs, two nodes would write to the same data. Power it off; when you are sure: --dead "
        + other;
  }

  private Result takeOver(
      Session session, ManualFailover.Feasibility.Possible takeover, Plan block, long begun) {
    session.say(
        names(takeover) + (takeover.dead().size() == 1 ? " counts" : " count") + " as dead:");
    takeover.grounds().forEach(ground -> session.say("  - " + ground));
    session.say(recoveryPoint(takeover));
    protocolLoss(takeover).ifPresent(session::say);
    takeover.doubts().forEach(session::say);
    LostWrites.initiatorWarning(takeover.base(), session.cluster()).ifPresent(session::say);
    DrbdGroup group = session.cluster().groupOf(takeover.base());
    if (group.hasSeveral()) {
      session.say(
          group.names()
              + " are taken over together. If one was disconnected while another still replicated, their data is from different points in time.");
    }
    session.show(block.then(takeover.plan()));
    invocation.requireAgreement("Take over? Only 'yes' is accepted:", "yes");
    if (!takeover.toBlock().isEmpty()
        && (block.isEmpty() || !new WitnessUpdate(block).run(session))) {
      session
          .reporter()
          .warn(
              "the witness does not block %s, and the failover continues without that. Keep that node off unless it can reach %s. When the witness works, repeat this command."
                  .formatted(takeover.toBlock().getFirst(), takeover.to()));
    }
    if (!session.run(takeover.plan())) {
      return Result.FAILED;
    }
    session.say(
        "%s and everything over %s on %s, %.1f s after the command was given."
            .formatted(
                group.names(),
                group.hasSeveral() ? "them run" : "it runs",
                takeover.to(),
                (System.nanoTime() - begun) / 1e9));
    takeover
        .dead()
        .forEach(other -> session.say("When %1$s is repaired: cairn rejoin %1$s".formatted(other)));
    return Result.DONE;
  }

  private static String names(ManualFailover.Feasibility.Possible takeover) {
    return takeover.dead().stream().map(NodeName::text).collect(Collectors.joining(" and "));
  }

  /** The writes that the declared protocol may lose (drbd.conf-8.4(5)). */
  private static Optional<String> protocolLoss(ManualFailover.Feasibility.Possible takeover) {
    return switch (takeover.protocol()) {
      case A ->
          Optional.of(
              "With protocol A, a write completed before it was sent to %s: the last writes may be missing from this replica."
                  .formatted(takeover.to()));
      case B ->
          Optional.of(
              "With protocol B, a write completed once it was in the memory of %s: it is lost only if that node lost power too."
                  .formatted(takeover.to()));
      case C -> Optional.empty();
    };
  }

  /**
   * A replica that was disconnected or detached before its peer died lacks the peer's later writes.
   */
  private static String recoveryPoint(ManualFailover.Feasibility.Possible takeover) {
    return takeover
        .reach()
        .map(
            last ->
                "The replica on %1$s has all writes of %2$s until shortly before %3$s, %4$s ago, when %5$s. Any later writes of %2$s may be missing."
                    .formatted(
                        takeover.to(),
                        names(takeover),
                        last.at(),
                        Prose.about(last.ago()),
                        switch (last.end()) {
                          case REPLICATION -> takeover.to() + " noticed the end of replication";
                          case LOG -> "the log of an earlier boot of " + takeover.to() + " ends";
                        }))
        .orElse(
            "The kernel log of %s does not show when it was last in sync with %s. Writes of any age may be missing from its replica."
                .formatted(takeover.to(), names(takeover)));
  }
}
