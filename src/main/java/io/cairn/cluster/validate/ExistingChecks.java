package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.Set;
import java.util.stream.Stream;

/** The checks of layers with {@code existing}, and of the layers over them. */
final class ExistingChecks {
  /** The keys that only identify an object; all others would change it. */
  private static final Set<String> IDENTIFYING =
      Set.of("type", "existing", "over", "nodes", "number");

  private final Draft draft;
  private final Problems problems;

  ExistingChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    for (Value.Fields layer : draft.layers().values()) {
      if (Draft.isExisting(layer)) {
        existing(layer);
      } else if (!layer.broken().contains("existing")) {
        created(layer);
      }
    }
  }

  private void existing(Value.Fields layer) {
    Draft.over(layer).stream()
        .filter(over -> Draft.type(layer).offers() != ProvidedKind.GROUP || !isNewArray(over))
        .forEach(this::device);
    layer.byKey().keySet().stream()
        .filter(key -> !IDENTIFYING.contains(key))
        .forEach(key -> unwanted(layer, key, "with", "Cairn never changes an existing object."));
    if (Draft.type(layer).offers() == ProvidedKind.PARTITION && layer.omits("number")) {
      missing(
          ProblemCode.EXISTING_KEY_MISSING,
          layer,
          "number",
          "number: its number on the disk, as in 3");
    }
  }

  private void created(Value.Fields layer) {
    ProvidedKind offer = Draft.type(layer).offers();
    if (layer.word("existing").isPresent() && layer.omits("over")) {
      if (offer == ProvidedKind.GROUP) {
        missing(
            ProblemCode.GROUP_WITHOUT_DEVICES,
            layer,
            "over",
            "the physical volumes, or existing: true");
      } else if (offer == ProvidedKind.ARRAY) {
        missing(ProblemCode.EXISTING_KEY_MISSING, layer, "over", "the members, or existing: true");
      }
    }
    if (layer.word("existing").isPresent() && offer == ProvidedKind.VOLUME && layer.omits("size")) {
      missing(ProblemCode.EXISTING_KEY_MISSING, layer, "size", "the size, or existing: true");
    }
    if (layer.word("number").isPresent()) {
      unwanted(layer, "number", "without", "Cairn identifies its own partitions by their names.");
    }
    for (Value.Word over : Draft.over(layer)) {
      Value.Fields lower = draft.layers().get(over.text());
      if (lower != null && Draft.isExisting(lower)) {
        overExisting(layer, over, lower);
      }
    }
  }

  private void overExisting(Value.Fields layer, Value.Word over, Value.Fields lower) {
    if (Draft.type(lower).offers() == ProvidedKind.GROUP && lower.omits("over")) {
      placement(layer);
    } else if (Draft.type(layer).offers() == ProvidedKind.MACHINE
        && StackChecks.fits(draft, layer, over)) {
      problems.add(
          problems
              .at(ProblemCode.MACHINE_ON_EXISTING, over.at())
              .saw(
                  "'" + over.text() + "', which has 'existing: true'",
                  "a device that Cairn creates")
              .because(
                  "Cairn could not tell the VM's disk from a disk image that was there before.")
              .correct("put a DRBD resource or a file system between them"));
    }
  }

  private void missing(ProblemCode code, Value.Fields layer, String key, String wanted) {
    problems.add(problems.at(code, layer.spot("existing")).saw("no '" + key + "'", wanted));
  }

  private void unwanted(Value.Fields layer, String key, String with, String why) {
    problems.add(
        problems
            .at(ProblemCode.EXISTING_KEY_CONFLICT, layer.spot(key))
            .saw("'" + key + "' " + with + " 'existing: true'", "")
            .because(why)
            .correct("leave '" + key + "' out"));
  }

  /** An array that Cairn creates, and that an initramfs can assemble. */
  private boolean isNewArray(Value.Word over) {
    Value.Fields array = draft.layers().get(over.text());
    return array != null
        && Draft.type(array).offers() == ProvidedKind.ARRAY
        && Draft.over(array).stream().allMatch(this::isDiskOrPartition);
  }

  private boolean isDiskOrPartition(Value.Word member) {
    Value.Fields lower = draft.layers().get(member.text());
    return lower == null
        ? !member.text().startsWith("/dev/drbd")
        : Draft.type(lower).offers() == ProvidedKind.PARTITION
            && Draft.over(lower).stream()
                .noneMatch(disk -> draft.layers().containsKey(disk.text()));
  }

  private void device(Value.Word over) {
    Value.Fields lower = draft.layers().get(over.text());
    boolean isLocal =
        lower == null
            ? !over.text().startsWith("/dev/drbd")
            : Draft.isExisting(lower) && Draft.type(lower).offers() != ProvidedKind.VOLUME;
    if (!isLocal) {
      problems.add(
          problems
              .at(ProblemCode.EXISTING_OVER_LAYER, over.at())
              .saw(
                  "'" + over.text() + "'",
                  "a local disk, an existing partition, array or volume group, or below a volume group a new array of disks or partitions")
              .because(
                  "Cairn never deactivates or removes an existing object. So that object cannot fail"
                      + " over with a DRBD resource, or be destroyed with a layer below it."));
    }
  }

  private void placement(Value.Fields layer) {
    Stream.of("on", "cache")
        .filter(key -> !layer.omits(key))
        .findFirst()
        .ifPresent(
            key ->
                problems.add(
                    problems
                        .at(ProblemCode.EXISTING_WITHOUT_DEVICES, layer.spot(key))
                        .saw("'" + key + "' in a volume group without 'over'", "'over' there")
                        .correct("name the physical volumes in 'over' of the volume group")));
  }
}
