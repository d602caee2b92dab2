package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.GraphBuilder;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VgLayout;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Percent;
import io.cairn.graph.unit.Size;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The checks that the volumes fit into their group, as far as the file determines its size. */
final class CapacityChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  CapacityChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.GROUP) {
                stack.nodesOf(name).orElse(List.of()).forEach(node -> percentages(name, node));
              }
            });
    for (String node : nodesWithGroups()) {
      new DeclaredSizes(draft, stack, node).groups().forEach(this::fits);
    }
  }

  /** Warns if thin volumes exceed the size that their pool can grow to. */
  void advise() {
    for (String node : nodesWithGroups()) {
      new DeclaredSizes(draft, stack, node)
          .groups()
          .forEach(
              (_, division) ->
                  division
                      .parts()
                      .forEach((pool, part) -> overcommitted(pool, part, division, node)));
    }
  }

  private Set<String> nodesWithGroups() {
    Set<String> nodes = new LinkedHashSet<>();
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.GROUP) {
                nodes.addAll(stack.nodesOf(name).orElse(List.of()));
              }
            });
    return nodes;
  }

  private void percentages(String group, String node) {
    int sum = 0;
    for (String name : stack.above(group)) {
      Value.Fields layer = draft.layer(name);
      Optional<Value.Word> size = layer.word("size");
      Optional<Percent> percent = size.flatMap(word -> Percent.parse(word.text()));
      boolean inGroup =
          stack.nodesOf(name).orElse(List.of()).contains(node)
              && Draft.over(layer, node).stream().anyMatch(over -> over.text().equals(group));
      if (!inGroup || percent.isEmpty()) {
        continue;
      }
      int before = sum;
      sum += percent.get().value();
      if (before <= 100 && sum > 100) {
        problems.add(
            problems
                .at(ProblemCode.PERCENT_SUM, size.orElseThrow().at())
                .saw(
                    "'"
                        + percent.get()
                        + "' in '"
                        + group
                        + "', of which "
                        + before
                        + "% are allocated",
                    "at most " + Math.max(0, 100 - before) + "%")
                .because(
                    "A percentage refers to the free space after all fixed-size volumes are allocated.")
                .correct("only thin volumes in a thin pool can be overprovisioned"));
      }
    }
  }

  private void fits(String group, VgLayout division) {
    if (division.missing().equals(Extents.NONE)) {
      return;
    }
    Extents taken = division.spare();
    for (Map.Entry<LayerName, VgLayout.Part> entry : division.parts().entrySet()) {
      taken = taken.plus(entry.getValue().all());
      if (taken.compareTo(division.total()) > 0) {
        full(group, division, draft.layer(entry.getKey().text()));
        return;
      }
    }
  }

  private void full(String group, VgLayout division, Value.Fields volume) {
    problems.add(
        problems
            .at(ProblemCode.GROUP_FULL, volume.word("size").orElseThrow().at())
            .saw(
                "'"
                    + group
                    + "' has at most "
                    + division.total()
                    + ": "
                    + VgLayoutText.of(division),
                "at least " + division.missing() + " less")
            .because("Every volume is rounded up to whole extents, and metadata needs space too."));
  }

  private void overcommitted(LayerName pool, VgLayout.Part part, VgLayout division, String node) {
    Value.Fields declared = draft.layer(pool.text());
    if (Draft.type(declared).offers() != ProvidedKind.POOL) {
      return;
    }
    boolean grows =
        GraphBuilder.layer(pool, declared) instanceof ThinPool thinPool
            && thinPool.autoExtend().isOn();
    Extents most = grows ? part.data().plus(division.left()) : part.data();
    Extents seeming = Extents.NONE;
    for (String name : stack.above(pool.text())) {
      Value.Fields layer = draft.layer(name);
      if (Draft.type(layer).offers() == ProvidedKind.THIN
          && Draft.over(layer, node).stream().anyMatch(w -> w.text().equals(pool.text()))) {
        seeming =
            seeming.plus(
                Extents.holding(Size.parse(layer.word("size").orElseThrow().text()).orElseThrow()));
      }
    }
    if (seeming.compareTo(most) > 0) {
      problems.add(
          problems
              .at(ProblemCode.OVERCOMMITTED, declared.at())
              .saw(
                  "thin volumes of "
                      + seeming.size()
                      + " in '"
                      + pool
                      + "', which can grow to "
                      + most.size()
                      + " at most",
                  "a larger group, or thin volumes that fit")
              .because(
                  "If the volumes fill up, the pool runs out of space, and writes to all of them fail."));
    }
  }
}
