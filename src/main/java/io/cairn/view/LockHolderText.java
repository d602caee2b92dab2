package io.cairn.view;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Observed;
import io.cairn.graph.name.NodeName;
import io.cairn.view.terminal.Color;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * The notice that another Cairn run holds the node locks, so that the state shown may be transient.
 */
public final class LockHolderText {
  /** The separator between the holder and the time in a lock. */
  private static final String SINCE = ", since ";

  private LockHolderText() {}

  /** Empty if no lock is held. */
  public static String of(Observed observed, Screen screen) {
    return words(observed)
        .map(
            who ->
                Prose.wrap(
                        "Another Cairn run holds the lock: "
                            + who
                            + ". The state below may be in transition: check again when that run has finished.",
                        screen.width())
                    .stream()
                    .map(line -> screen.paint(Color.CAREFUL, line) + "\n")
                    .collect(Collectors.joining()))
        .orElse("");
  }

  /** As in {@code cairn apply by root on desk, since 2026-01-05 12:00:00 UTC (node1, node2)}. */
  public static Optional<String> words(Observed observed) {
    SequencedMap<String, List<NodeName>> nodes = new LinkedHashMap<>();
    Map<String, String> since = new LinkedHashMap<>();
    for (NodeName node : observed.nodes().keySet()) {
      observed
          .facts(node)
          .flatMap(NodeFacts::atWork)
          .ifPresent(
              claim -> {
                int at = claim.lastIndexOf(SINCE);
                String who = at < 0 ? claim : claim.substring(0, at);
                nodes.computeIfAbsent(who, _ -> new ArrayList<>()).add(node);
                // nodes are locked one after another: the first lock has the start time
                since.merge(
                    who,
                    at < 0 ? "" : claim.substring(at),
                    (one, other) -> one.compareTo(other) <= 0 ? one : other);
              });
    }
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            nodes.entrySet().stream()
                .map(entry -> entry.getKey() + since.get(entry.getKey()) + on(entry.getValue()))
                .collect(Collectors.joining("; ")));
  }

  private static String on(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::text).collect(Collectors.joining(", ", " (", ")"));
  }
}
