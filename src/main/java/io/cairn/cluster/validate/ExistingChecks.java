package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.stream.Stream;

/** The checks of volume groups with {@code existing}, and of those that lack {@code over}. */
final class ExistingChecks {
  private final Draft draft;
  private final Problems problems;

  ExistingChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    for (Value.Fields layer : draft.layers().values()) {
      if (Draft.isExisting(layer)) {
        Draft.over(layer).forEach(this::device);
      } else if (layer.word("existing").isPresent() && layer.omits("over")) {
        problems.add(
            problems
                .at(ProblemCode.GROUP_WITHOUT_DEVICES, layer.spot("existing"))
                .saw("no 'over'", "the physical volumes, or existing: true"));
      }
      Draft.over(layer).stream()
          .flatMap(over -> Stream.ofNullable(draft.layers().get(over.text())))
          .filter(group -> Draft.isExisting(group) && group.omits("over"))
          .findFirst()
          .ifPresent(_ -> placement(layer));
    }
  }

  private void device(Value.Word over) {
    if (draft.layers().containsKey(over.text()) || over.text().startsWith("/dev/drbd")) {
      problems.add(
          problems
              .at(ProblemCode.EXISTING_OVER_LAYER, over.at())
              .saw("'" + over.text() + "'", "paths of local devices, or no 'over'")
              .because(
                  "Cairn never deactivates or removes an existing volume group. So it cannot fail"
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
