package io.cairn.contract.fact;

import io.cairn.diagnostic.AccessFailure;
import io.cairn.graph.name.NodeName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * One survey of the whole cluster: a snapshot, never changed.
 *
 * @param slow the nodes that worked on the survey, but were late; they have no facts unless they
 *     were waited for
 */
public record Observed(SequencedMap<NodeName, NodeSurvey> nodes, Set<NodeName> slow) {
  public Observed {
    nodes = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(nodes));
    slow = Set.copyOf(slow);
  }

  /** A survey without a slow node. */
  public Observed(SequencedMap<NodeName, NodeSurvey> nodes) {
    this(nodes, Set.of());
  }

  /** The outcome of surveying one node. */
  public sealed interface NodeSurvey {
    /** A node that answered. */
    record Answered(NodeFacts facts) implements NodeSurvey {}

    /** A node that did not answer, with the reason; its state is unknown. */
    record Unreachable(String why, AccessFailure cause) implements NodeSurvey {
      /** A node that gave no usable reply. */
      public Unreachable(String why) {
        this(why, new AccessFailure.NoReply());
      }

      /** Whether the cause shows that the node is up. */
      public boolean isAlive() {
        return cause.provesAlive();
      }
    }
  }

  /** The node's facts, where it answered. */
  public Optional<NodeFacts> facts(NodeName node) {
    return nodes.get(node) instanceof NodeSurvey.Answered(var facts)
        ? Optional.of(facts)
        : Optional.empty();
  }

  /** Whether the node is up: it answered, even if only to refuse Cairn. */
  public boolean isAlive(NodeName node) {
    return switch (nodes.get(node)) {
      case NodeSurvey.Answered _ -> true;
      case NodeSurvey.Unreachable failure -> slow.contains(node) || failure.isAlive();
      case null -> false;
    };
  }

  /** The nodes that did not answer, with the reason. */
  public Map<NodeName, String> unreachable() {
    Map<NodeName, String> silent = new LinkedHashMap<>();
    nodes.forEach(
        (node, survey) -> {
          if (survey instanceof NodeSurvey.Unreachable(var why, _)) {
            silent.put(node, why);
          }
        });
    return silent;
  }

  /** The nodes whose survey failed with that cause. */
  public List<NodeName> failedWith(AccessFailure cause) {
    return nodes.keySet().stream()
        .filter(
            node ->
                nodes.get(node) instanceof NodeSurvey.Unreachable failure
                    && failure.cause().equals(cause))
        .toList();
  }
}
