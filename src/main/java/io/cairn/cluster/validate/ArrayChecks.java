package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.storage.RaidLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The checks of RAID arrays: enough members, on separate disks, and not over DRBD. */
final class ArrayChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  ArrayChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    Map<String, BaseDisks> disksByNode = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.ARRAY) {
                for (String node : stack.nodesOf(name).orElse(List.of())) {
                  members(layer, Draft.over(layer, node));
                  apart(
                      layer,
                      Draft.over(layer, node),
                      disksByNode.computeIfAbsent(node, on -> new BaseDisks(draft, stack, on)));
                }
              }
            });
    draft.layers().keySet().forEach(this::oneReplica);
  }

  private void members(Value.Fields layer, List<Value.Word> members) {
    Value.Word type = layer.word("type").orElseThrow();
    RaidLevel level = RaidLevel.valueOf(type.text().toUpperCase(Locale.ROOT));
    if (!members.isEmpty() && members.size() < level.leastMembers()) {
      problems.add(
          problems
              .at(ProblemCode.FEW_MEMBERS, members.getFirst().at())
              .saw(
                  type.text() + " over " + members.size(),
                  "at least " + level.leastMembers() + " members")
              .because(why(level)));
    }
  }

  private static String why(RaidLevel level) {
    return switch (level) {
      case RAID1 -> "With one member nothing is mirrored.";
      case RAID10 -> "With two members this is a mirror in another layout: use raid1.";
      case RAID5 -> "With two members this is a mirror with slow writes: use raid1.";
      case RAID6 -> "Parity takes the capacity of two members.";
    };
  }

  private void apart(Value.Fields layer, List<Value.Word> members, BaseDisks disks) {
    Map<String, Value.Word> holders = new HashMap<>();
    for (Value.Word member : members) {
      if (!StackChecks.fits(draft, layer, member)) {
        continue;
      }
      for (String disk : disks.of(member)) {
        Value.Word other = holders.putIfAbsent(disk, member);
        if (other != null && !other.text().equals(member.text())) {
          problems.add(
              problems
                  .at(ProblemCode.ONE_DISK, member.at())
                  .saw(
                      "'" + other.text() + "' and '" + member.text() + "' are both on " + disk,
                      "members on separate disks")
                  .because("If that disk fails, both members are lost."));
        }
      }
    }
  }

  /** A layer over DRBD fails over with it, so it cannot also depend on local devices. */
  private void oneReplica(String name) {
    Value.Fields layer = draft.layer(name);
    ProvidedKind offer = Draft.type(layer).offers();
    List<Value.Word> backings = Draft.over(layer);
    for (Value.Word over : backings) {
      String replica = Draft.isDisk(over) ? null : stack.replicas().get(over.text());
      if (replica == null
          || !StackChecks.fits(draft, layer, over)
          || StackedResourceSyntax.isOver(draft, layer, over)) {
        continue;
      }
      if (offer == ProvidedKind.REPLICA || offer == ProvidedKind.ARRAY) {
        problems.add(
            problems
                .at(ProblemCode.WRONG_BACKING, over.at())
                .saw(
                    Draft.type(layer).word()
                        + " over '"
                        + over.text()
                        + "', over '"
                        + replica
                        + "'",
                    "a device that is not over DRBD")
                .because(
                    "Layers over a DRBD resource fail over with it, but an array or another resource cannot move."));
      } else if (isOneOfSeveral(layer)
          && offer != ProvidedKind.MACHINE // VmDiskChecks
          && !isServiceOverResources(name)
          && !((offer == ProvidedKind.SERVICE || offer == ProvidedKind.TIMER)
              && areOver(replica, backings))) {
        problems.add(
            problems
                .at(ProblemCode.MIXED_REPLICA, over.at())
                .saw(
                    "'" + name + "' over '" + over.text() + "' and more",
                    "a single device over DRBD, or only devices that are not over DRBD")
                .because(
                    "On failover the DRBD resource moves to another node, and the other devices stay behind."));
      }
    }
  }

  /** {@link ResourceGroupChecks} decides whether these resources can move together. */
  private boolean isServiceOverResources(String name) {
    return !ResourceGroupChecks.resourcesOf(name, draft, stack).isEmpty()
        && Draft.over(draft.layer(name)).stream()
            .allMatch(over -> stack.replicas().containsKey(over.text()));
  }

  private boolean areOver(String replica, List<Value.Word> backings) {
    return backings.stream().allMatch(over -> replica.equals(stack.replicas().get(over.text())));
  }

  private static boolean isOneOfSeveral(Value.Fields layer) {
    return layer
        .value("over")
        .filter(
            value ->
                switch (value) {
                  case Value.Word _, Value.Several _ -> false;
                  case Value.Words words -> words.all().size() > 1;
                  case Value.Fields byNode ->
                      byNode.byKey().values().stream()
                          .anyMatch(field -> Draft.words(field.value()).size() > 1);
                })
        .isPresent();
  }
}
