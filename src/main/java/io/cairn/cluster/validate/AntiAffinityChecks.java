package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.GlusterGrammar;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The check that replicas are not on VMs of the same host, which would fail together. */
final class AntiAffinityChecks {
  private final Draft draft;
  private final DraftStack stack;
  private final Problems problems;

  AntiAffinityChecks(Draft draft, DraftStack stack, Problems problems) {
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
                apart(name, layer, stack.nodesOf(name).orElse(List.of()));
              } else if (Draft.type(layer).equals(GlusterGrammar.GLUSTER)) {
                List<String> nodes = GlusterChecks.bricksOf(layer, stack);
                int replicaCount =
                    layer
                        .word("replica")
                        .filter(word -> word.text().matches("[1-3]"))
                        .map(word -> Integer.parseInt(word.text()))
                        .orElse(1);
                for (int from = 0; from < nodes.size(); from += replicaCount) {
                  apart(
                      name,
                      layer,
                      nodes.subList(from, Math.min(from + replicaCount, nodes.size())));
                }
              }
            });
  }

  private void apart(String name, Value.Fields layer, List<String> nodes) {
    Map<String, String> taken = new HashMap<>();
    for (String node : nodes) {
      Optional.ofNullable(draft.nodes().get(node))
          .flatMap(said -> said.word("host"))
          .ifPresent(
              host -> {
                String other = taken.putIfAbsent(host.text(), node);
                if (other != null) {
                  problems.add(
                      problems
                          .at(ProblemCode.ONE_COMPUTER, layer.at())
                          .saw(
                              "replicas of '%s' on '%s' and '%s'".formatted(name, other, node),
                              "separate hosts, not both on '" + host.text() + "'")
                          .because("If that host fails, all these replicas are lost."));
                }
              });
    }
  }
}
