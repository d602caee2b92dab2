package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The checks of snapshot schedules: one node must be able to take the snapshot atomically, and the
 * snapshots must not fill the volume group's metadata.
 */
final class SnapshotChecks {
  /**
   * A thin volume takes about 700 bytes of LVM's metadata text. At every change LVM writes a new
   * version beside the old one, into 1 MiB at the start of each physical volume (vgcreate(8),
   * {@code --metadatasize}). When that is full, the group cannot be changed, and no pool can grow.
   */
  private static final int MOST_IN_GROUP = 300;

  /** The name of a replica's snapshot contains its node, and has at most 64 characters. */
  private static final int LONGEST_NODE = 35;

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  SnapshotChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    Map<String, Integer> inGroup = new HashMap<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (layer.several("snapshots").isEmpty()) {
                return;
              }
              once(layer);
              switch (Draft.type(layer).offers()) {
                case THIN -> {
                  volume(name, layer);
                  group(name, layer, inGroup);
                }
                case NOTHING -> container(name, layer);
                case DISK,
                    PARTITION,
                    ARRAY,
                    ENCRYPTED,
                    GROUP,
                    VOLUME,
                    POOL,
                    REPLICA,
                    FILE_SYSTEM,
                    SHARED,
                    MACHINE,
                    ADDRESS,
                    TIMER,
                    SERVICE -> {}
              }
            });
  }

  /** The period names a schedule, and distinguishes its snapshots from those of other schedules. */
  private void once(Value.Fields layer) {
    Set<String> seen = new HashSet<>();
    for (Value.Fields schedule : layer.several("snapshots")) {
      Value.Word every = schedule.word("every").orElseThrow();
      if (!seen.add(every.text())) {
        problems.add(
            problems
                .at(ProblemCode.SCHEDULE_TWICE, every.at())
                .saw("'every: " + every.text() + "' again", "each period once")
                .because(
                    "Each schedule prunes its own snapshots, which it identifies by the period."));
      }
    }
  }

  /** The kernel quiesces only a file system directly on the volume during a snapshot. */
  private void volume(String name, Value.Fields layer) {
    for (String above : stack.above(name)) {
      ProvidedKind offer = Draft.type(draft.layer(above)).offers();
      boolean isDirect = DraftStack.lower(draft, above).contains(name);
      if (isDirect && offer == ProvidedKind.REPLICA) {
        whyNotRestorable(name)
            .ifPresent(
                why ->
                    refuse(
                        layer,
                        "'" + name + "', a backing device of '" + above + "'",
                        "a replica from which the whole resource can be restored",
                        why,
                        "declare them for a thin volume or a btrfs over '" + above + "'"));
        return;
      } else if (isDirect && offer != ProvidedKind.FILE_SYSTEM) {
        refuse(
            layer,
            "'" + name + "', which is below '" + above + "'",
            "a thin volume that is unused or directly holds a file system",
            "The kernel quiesces only a file system directly on the volume while a snapshot is taken.",
            "");
      }
    }
  }

  /** Why the resources over the volume cannot be restored from a snapshot of one replica. */
  private Optional<String> whyNotRestorable(String volume) {
    for (String above : stack.above(volume)) {
      ProvidedKind offer = Draft.type(draft.layer(above)).offers();
      if (offer == ProvidedKind.ENCRYPTED || offer == ProvidedKind.SHARED) {
        return Optional.of("Cairn restores no snapshot below '" + above + "'.");
      }
      if (offer == ProvidedKind.REPLICA && Draft.metadataDevice(draft.layer(above)).isPresent()) {
        return Optional.of("A snapshot would lack the external metadata of '" + above + "'.");
      }
      if (offer == ProvidedKind.REPLICA
          && !Draft.over(draft.layer(above)).stream().allMatch(lower -> isOn(lower, volume))) {
        return Optional.of("Not all replicas of '" + above + "' are on this volume.");
      }
    }
    return stack.nodesOf(volume).orElse(List.of()).stream()
        .filter(node -> node.length() > LONGEST_NODE)
        .findFirst()
        .map(
            node ->
                "The snapshots are named after their node, and '%s' has more than %d characters."
                    .formatted(node, LONGEST_NODE));
  }

  private boolean isOn(Value.Word lower, String volume) {
    return lower.text().equals(volume)
        || (stack.above(volume).contains(lower.text())
            && Draft.type(draft.layer(lower.text())).offers() == ProvidedKind.REPLICA);
  }

  private void container(String name, Value.Fields layer) {
    DraftStack.lower(draft, name).stream()
        .filter(below -> Draft.type(draft.layer(below)).offers() == ProvidedKind.FILE_SYSTEM)
        .filter(below -> !Draft.type(draft.layer(below)).word().equals("btrfs"))
        .findFirst()
        .ifPresent(
            below ->
                refuse(
                    layer,
                    "'"
                        + name
                        + "' over '"
                        + below
                        + "', which is "
                        + Draft.type(draft.layer(below)).word(),
                    "a container over btrfs",
                    "The container's root directory is not a btrfs subvolume.",
                    "declare them for the thin volume (thin) below, or use btrfs"));
  }

  private void refuse(
      Value.Fields layer, String seen, String wanted, String why, String correction) {
    problems.add(
        problems
            .at(ProblemCode.NO_SCHEDULE, layer.spot("snapshots"))
            .saw("snapshots of " + seen, wanted)
            .because(why)
            .correct(correction));
  }

  private void group(String name, Value.Fields layer, Map<String, Integer> inGroup) {
    int kept =
        layer.several("snapshots").stream()
            .mapToInt(each -> Integer.parseInt(each.word("keep").orElseThrow().text()))
            .sum();
    Optional<String> group =
        DraftStack.lower(draft, name).stream()
            .filter(pool -> Draft.type(draft.layer(pool)).offers() == ProvidedKind.POOL)
            .flatMap(pool -> DraftStack.lower(draft, pool).stream())
            .findFirst();
    if (group.isEmpty()) {
      return;
    }
    int before = inGroup.getOrDefault(group.get(), 0);
    inGroup.put(group.get(), before + kept);
    if (before <= MOST_IN_GROUP && before + kept > MOST_IN_GROUP) {
      problems.add(
          problems
              .at(ProblemCode.SCHEDULES_MANY, layer.spot("snapshots"))
              .saw(
                  (before + kept) + " snapshots to be kept in '" + group.get() + "'",
                  "at most " + MOST_IN_GROUP)
              .because(
                  "Each snapshot uses space in the volume group's metadata. When that is full, the group cannot be changed and its pools cannot grow."));
    }
  }

  /** The longest suffix that a scheduled snapshot adds to the volume's name. */
  static String longestName(String volume, Draft draft, DraftStack stack) {
    Value.Fields layer = draft.layer(volume);
    String owner =
        stack.above(volume).stream()
            .filter(above -> Draft.type(draft.layer(above)).offers() == ProvidedKind.REPLICA)
            .flatMap(resource -> stack.nodesOf(resource).orElse(List.of()).stream())
            .max(Comparator.comparing(String::length))
            .map(node -> "-" + node)
            .orElse("");
    return layer.several("snapshots").stream()
        .map(each -> each.word("every").orElseThrow().text())
        .max(Comparator.comparing(String::length))
        .map(every -> ".every-" + every + owner + "-20261231T235959Z")
        .orElse("");
  }
}
