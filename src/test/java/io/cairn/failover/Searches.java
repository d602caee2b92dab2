package io.cairn.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Searches of one product, which share their script runs. */
final class Searches {
  final Set<DrbdTransition> transitions = new HashSet<>();
  private final Product product;
  private final ScriptRuns runs;
  private final Map<String, Integer> placements;

  Searches(Product product, Path directory, Map<String, Integer> placements) {
    this.product = product;
    this.runs = new ScriptRuns(product.scripts(), directory);
    this.placements = placements;
  }

  Search of(Design design, Search.Scope scope) throws IOException {
    return new Search(new Model(design, product, runs, placements), scope);
  }

  /** Also prints the figures of docs/guarantees.md. */
  void assertNoCounterexample(Design design, Search.Scope scope) throws IOException {
    Model model = new Model(design, product, runs, placements);
    Search.Outcome outcome = new Search(model, scope).run();
    transitions.addAll(model.transitions);
    System.out.printf(Locale.ROOT, "%s, %s: %,d states%n", design, scope, outcome.states());
    assertThat(outcome.counterexample()).as(design.name()).isEmpty();
  }
}
