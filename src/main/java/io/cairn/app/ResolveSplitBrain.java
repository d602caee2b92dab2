package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.engine.Context;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.operate.Recovery;
import io.cairn.plan.Plan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code cairn resolve}: shows both sides of a split brain, and discards the changes of one.
 *
 * @param keep the survivor; without one, the sides are only shown
 * @param destroy the names that the operator has given as consent to the loss
 */
public record ResolveSplitBrain(
    Invocation invocation, String layer, Optional<String> keep, List<String> destroy) {
  public ResolveSplitBrain {
    destroy = List.copyOf(destroy);
  }

  public Result run() {
    try (Session session = invocation.changing("cairn resolve " + layer)) {
      if (!(session.layer(layer) instanceof Layer.Drbd resource)) {
        throw new UserException(
            layer + " is not a DRBD resource; only these can have a split brain.");
      }
      Context context = session.emergencySurvey(List.of(resource));
      SplitBrain split =
          Recovery.splitBrain(context, resource)
              .orElseThrow(
                  () ->
                      new UserException(
                          layer
                              + " has no split brain that both its nodes report; nothing was changed."));
      if (split.past() == SplitBrain.Past.NONE) {
        session.say(
            "The replicas hold unrelated data: one disk belongs to another resource, or was away for too long."
                + " Find out which one holds the data of "
                + layer
                + ".");
      }
      split.sides().forEach(side -> show(side, session));
      NodeName survivor =
          session.node(
              keep.orElseThrow(
                  () ->
                      new UserException(
                          "say whose data is kept: --keep NODE. Nothing was changed.")));
      if (split.on(survivor).isEmpty()) {
        throw new UserException(
            layer + " has no replica on " + survivor + ". Nothing was changed.");
      }
      session.say("\n" + loss(split, survivor));
      Plan plan = Recovery.resolve(context, split, resource, survivor);
      session.require(new Approval.Named(resource.name().text(), invocation.yes(), destroy), plan);
      return session.run(
          plan, resource.name() + " has the data of " + survivor + " on both nodes.");
    }
  }

  private static String loss(SplitBrain split, NodeName survivor) {
    SplitBrain.Side victim =
        split.sides().stream()
            .filter(side -> !side.node().equals(survivor))
            .findFirst()
            .orElseThrow();
    return switch (split.past()) {
      case COMMON ->
          "The changes on %s since the split will be lost%s."
              .formatted(victim.node(), victim.changed().map(size -> ": up to " + size).orElse(""));
      case NONE ->
          "All data in the replica on %s will be lost: it gets a full resync from %s."
              .formatted(victim.node(), survivor);
    };
  }

  private static void show(SplitBrain.Side side, Session session) {
    session.say(side.node() + ": " + side.role() + ", generation " + side.generation());
    session.say(
        "  changed since the split: " + side.changed().map(Size::toString).orElse("unknown"));
    session.say("  last written: " + side.lastWrite().map(Instant::toString).orElse("unknown"));
    side.partedAt().ifPresent(at -> session.say("  lost the other node at " + at));
    side.detectedAt().ifPresent(at -> session.say("  found the split brain at " + at));
    side.roles().reversed().stream().limit(5).forEach(role -> session.say("  since " + role));
  }
}
