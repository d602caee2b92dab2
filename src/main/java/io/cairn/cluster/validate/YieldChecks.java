package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.LayerGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.List;
import java.util.Optional;

/**
 * The checks of {@code yields}: the layer can be stopped on its own, and its target moves between
 * nodes.
 */
final class YieldChecks {

  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  YieldChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) ->
                layer
                    .word(LayerGrammar.YIELDS)
                    .filter(first -> draft.layers().containsKey(first.text()))
                    .ifPresent(first -> check(name, first)));
  }

  private void check(String name, Value.Word first) {
    Optional<String> replica = Optional.ofNullable(stack.replicas().get(first.text()));
    List<String> above = stack.above(name);
    if (replica.isEmpty() || DrbdGrammar.isShared(draft.layer(replica.get()))) {
      problems.add(
          problems
              .at(ProblemCode.YIELDS_TO_NOTHING, first.at())
              .saw(
                  "'" + first.text() + "', which is always active on its nodes",
                  "a DRBD resource, or a layer over one"));
    } else if (replica.equals(Optional.ofNullable(stack.replicas().get(name)))) {
      problems.add(
          problems
              .at(ProblemCode.YIELDS_TO_NOTHING, first.at())
              .saw(
                  "'%s' and '%s' both over '%s'".formatted(name, first.text(), replica.get()),
                  "a layer over another resource")
              .because("Both are always on the same node: '" + name + "' would never run."));
    } else if (ResourceGroupChecks.moveTogether(
        replica.get(), stack.replicas().getOrDefault(name, ""), draft, stack)) {
      problems.add(
          problems
              .at(ProblemCode.YIELDS_TO_NOTHING, first.at())
              .saw(
                  "'%s' and '%s' over resources that move together".formatted(name, first.text()),
                  "a layer over an independent resource")
              .because("Both are always on the same node: '" + name + "' would never run."));
    } else if (!above.isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.YIELDS_TO_NOTHING, first.at())
              .saw(
                  "'%s' over '%s', which is stopped when it yields"
                      .formatted(above.getFirst(), name),
                  "no layer over one that yields")
              .correct(
                  "'"
                      + LayerGrammar.YIELDS
                      + "' at '"
                      + above.getFirst()
                      + "', if that layer may be stopped"));
    }
  }
}
