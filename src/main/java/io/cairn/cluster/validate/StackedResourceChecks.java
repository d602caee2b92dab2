package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.DrbdGrammar;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.grammar.StackedResourceExpansion;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The checks of a stacked DRBD resource and its floating IP. */
final class StackedResourceChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  StackedResourceChecks(Draft draft, DraftStack stack, Problems problems) {
    this.draft = draft;
    this.stack = stack;
    this.problems = problems;
  }

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.REPLICA) {
                layer.word("address").ifPresent(word -> address(name, layer, word));
                StackedResourceSyntax.of(draft, layer)
                    .ifPresent(pair -> ofTheTwoAlone(layer, pair));
                layer.word(DrbdGrammar.MAX_LAG).ifPresent(word -> maxLag(name, word));
              }
            });
  }

  private void maxLag(String name, Value.Word word) {
    stack
        .nodesOf(name)
        .filter(nodes -> nodes.size() < StackedResourceExpansion.NODES)
        .ifPresent(
            nodes ->
                problems.add(
                    problems
                        .at(ProblemCode.LAG_OF_PAIR, word.at())
                        .saw("'" + name + "' on " + String.join(", ", nodes), "three nodes")
                        .correct("leave 'max-lag' out")));
  }

  private void address(String name, Value.Fields layer, Value.Word word) {
    Optional<List<String>> nodes = stack.nodesOf(name);
    if (nodes.isEmpty()) {
      return;
    }
    if (nodes.get().size() != StackedResourceExpansion.NODES) {
      problems.add(
          problems
              .at(ProblemCode.NO_THIRD_REPLICA, word.at())
              .saw(
                  "'" + name + "' on " + String.join(", ", nodes.get()),
                  "three nodes; the third connects to the floating IP")
              .correct("leave 'address' out, or name a third node"));
      return;
    }
    String far =
        StackedResourceSyntax.of(draft, layer)
            .map(StackedResourceSyntax::far)
            .orElse(nodes.get().getLast());
    layer.word("source").filter(source -> source.text().equals(far)).ifPresent(this::farSource);
    SiteLink.of(draft, layer, nodes.get())
        .map(SiteLink::network)
        .or(() -> network(layer, nodes.get()))
        .ifPresent(
            network ->
                draft
                    .subnet(network)
                    .ifPresent(
                        subnet ->
                            new HostAddressRules(problems)
                                .in(subnet, Draft.address(word).orElseThrow(), network, word)));
    if (StackedResourceSyntax.of(draft, layer).isEmpty()) {
      lowerName(name, layer);
    }
  }

  private void farSource(Value.Word source) {
    problems.add(
        problems
            .at(ProblemCode.NO_SOURCE, source.at())
            .saw("'" + source.text() + "'", "one of the first two nodes")
            .because("The first two nodes are already in sync when they connect to the third.")
            .correct("list the node whose data is to be kept first or second in 'nodes'"));
  }

  private void ofTheTwoAlone(Value.Fields layer, StackedResourceSyntax pair) {
    Optional<List<String>> has = stack.nodesOf(pair.lower());
    if (has.isPresent() && !Set.copyOf(has.get()).equals(Set.copyOf(pair.near()))) {
      problems.add(
          problems
              .at(ProblemCode.WRONG_NODES, layer.spot("over"))
              .saw(
                  "'" + pair.lower() + "' on " + String.join(", ", has.get()),
                  "a resource of " + String.join(" and ", pair.near()) + " alone")
              .because(
                  "The stacked resource that replicates to "
                      + pair.far()
                      + " runs on the primary of the lower resource."));
    }
  }

  private Optional<String> network(Value.Fields layer, List<String> nodes) {
    return layer
        .word("network")
        .map(Value.Word::text)
        .or(
            () ->
                Optional.ofNullable(draft.nodes().get(nodes.getFirst()))
                    .flatMap(node -> node.word("address"))
                    .flatMap(Draft::address)
                    .flatMap(draft::networkWith));
  }

  private void lowerName(String name, Value.Fields layer) {
    String lower = StackedResourceExpansion.lower(new LayerName(name)).text();
    if (draft.layers().containsKey(lower)) {
      problems.add(
          problems
              .at(ProblemCode.RESERVED_NAME, layer.at())
              .saw("a layer '" + lower + "'", "another name")
              .because(
                  "This name is reserved for the lower resource between the first two nodes."));
    }
  }
}
