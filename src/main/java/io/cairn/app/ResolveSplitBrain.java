package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.export.LostWrites;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import io.cairn.operate.Recovery;
import io.cairn.plan.Plan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * {@code cairn resolve}: shows both sides of a split brain, and discards the changes of one.
 * Resources that move together are resolved together, in favour of the same node.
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
      if (!(session.layer(layer) instanceof Drbd resource)) {
        throw new UserException(
            layer + " is not a DRBD resource; only these can have a split brain.");
      }
      Context context = session.emergencySurvey(List.of(resource));
      session.warnIfStaleAtEnd();
      SequencedMap<Drbd, SplitBrain> splits = Recovery.splitBrains(context, resource);
      if (!splits.containsKey(resource)) {
        throw new UserException(
            layer + " has no split brain that both its nodes report; nothing was changed.");
      }
      DrbdGroup group = session.cluster().groupOf(resource);
      splits.values().forEach(split -> show(split, group, session));
      NodeName survivor = survivor(splits.firstEntry().getValue(), session);
      List<Drbd> toName = new ArrayList<>(splits.keySet());
      toName.addAll(ofUnknownOrigin(group, splits.keySet(), survivor, context));
      for (Drbd each : toName) {
        String prefix = group.hasSeveral() ? "\n" + each.name() + ": " : "\n";
        SplitBrain split = splits.get(each);
        session.say(prefix + (split == null ? mayBeMixed(survivor) : loss(split, survivor)));
      }
      LostWrites.initiatorWarning(resource, session.cluster()).ifPresent(session::say);
      Plan plan = Recovery.resolve(context, splits, survivor);
      for (Drbd each : toName) {
        new Approval.Named(each.name().text(), invocation.yes(), destroy)
            .obtain(
                plan,
                each.equals(toName.getFirst()) ? () -> session.show(plan) : () -> {},
                invocation.frontend().approver());
      }
      Result result =
          session.run(
              plan,
              splits.keySet().stream()
                  .map(each -> each.name() + " has the data of " + survivor + " on both nodes.")
                  .collect(Collectors.joining("\n")));
      boolean hasBlock =
          session.cluster().nodesOf(resource).stream().anyMatch(new WitnessBlock(context)::blocks);
      return result == Result.DONE && hasBlock
          ? Result.of(WitnessUpdate.due(session.connection().quickSurvey()).run(session))
          : result;
    }
  }

  private NodeName survivor(SplitBrain split, Session session) {
    NodeName survivor =
        session.node(
            keep.orElseThrow(
                () ->
                    new UserException(
                        "say whose data is kept: --keep NODE. Nothing was changed.")));
    if (split.on(survivor).isEmpty()) {
      throw new UserException(layer + " has no replica on " + survivor + ". Nothing was changed.");
    }
    return survivor;
  }

  /**
   * The members without a split brain that may hold the other node's writes, because they are not
   * primary on the survivor. Refuses if one is primary on the other node.
   */
  private static List<Drbd> ofUnknownOrigin(
      DrbdGroup group, Set<Drbd> split, NodeName survivor, Context context) {
    List<Drbd> others = group.members().stream().filter(member -> !split.contains(member)).toList();
    for (NodeName node : context.cluster().nodesOf(group.first())) {
      for (Drbd member : others) {
        if (!node.equals(survivor) && Recovery.inUse(context, node).contains(member)) {
          throw UserException.refused(
              "%s has no split brain, and is primary on %s: a service would get %1$s from %2$s, and its other data from %s."
                  .formatted(member.name(), node, survivor),
              "Keep the data of one node: --keep %s. To mix the data nevertheless, first run on %1$s:\n  systemctl stop %s"
                  .formatted(node, Units.target(member.name())));
        }
      }
    }
    return others.stream()
        .filter(member -> !Recovery.inUse(context, survivor).contains(member))
        .toList();
  }

  private static String mayBeMixed(NodeName survivor) {
    return "It has no split brain, and stays as it is. If the other node wrote to it, the service's data is then a mix of both nodes, not that of "
        + survivor
        + ". Name this resource too, to accept that.";
  }

  private static void show(SplitBrain split, DrbdGroup group, Session session) {
    if (group.hasSeveral()) {
      session.say("Resource %s (%s move together):".formatted(split.resource(), group.names()));
    }
    if (split.past() == SplitBrain.Past.NONE) {
      session.say(
          "The replicas hold unrelated data: one disk belongs to another resource, or was away for too long."
              + " Find out which one holds the data of "
              + split.resource()
              + ".");
    }
    split.sides().forEach(side -> show(side, session));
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
    session.say(side.node() + ": " + side.roleText() + ", generation " + side.generation());
    session.say(
        "  changed since the split: " + side.changed().map(Size::toString).orElse("unknown"));
    session.say("  last written: " + side.lastWrite().map(Instant::toString).orElse("unknown"));
    side.partedAt().ifPresent(at -> session.say("  lost the other node at " + at));
    side.detectedAt().ifPresent(at -> session.say("  found the split brain at " + at));
    side.roles().reversed().stream().limit(5).forEach(role -> session.say("  since " + role));
  }
}
