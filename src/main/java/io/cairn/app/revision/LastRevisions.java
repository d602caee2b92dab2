package io.cairn.app.revision;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The last revision of each node that could be read.
 *
 * @param highest the highest number on any node, even of a damaged record; 0 without a record
 */
public record LastRevisions(int highest, Map<NodeName, Optional<Revision>> byNode) {
  public LastRevisions {
    byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
  }

  /**
   * The readable revisions with the highest number: several if the nodes disagree about its inputs.
   */
  public List<Revision> newest() {
    int readable =
        byNode.values().stream()
            .flatMap(Optional::stream)
            .mapToInt(Revision::number)
            .max()
            .orElse(0);
    Map<String, Revision> byDigest = new LinkedHashMap<>();
    byNode.values().stream()
        .flatMap(Optional::stream)
        .filter(revision -> revision.number() == readable)
        .forEach(revision -> byDigest.putIfAbsent(revision.inputs().digest(), revision));
    return List.copyOf(byDigest.values());
  }

  /** The inputs of that text, with the files of the last revision that this computer lacks. */
  public Inputs inputs(String text, Cluster cluster) {
    return Inputs.of(
        text,
        cluster,
        newest().stream()
            .findFirst()
            .<Map<String, Inputs.Input>>map(last -> last.inputs().files())
            .orElse(Map.of()));
  }

  /** The last revision, if it has applied these inputs completely: they need no new number. */
  public Optional<Revision> repeatedBy(Inputs inputs) {
    List<Revision> newest = newest();
    return newest.stream()
        .filter(last -> newest.size() == 1 && last.isComplete() && last.selection().isEmpty())
        .filter(last -> last.number() == highest && last.inputs().digest().equals(inputs.digest()))
        .findFirst();
  }

  /** What a saved plan pins: it changes with each revision. */
  public String id() {
    return newest().stream()
        .map(last -> ":" + last.inputs().digest())
        .sorted()
        .collect(Collectors.joining("", String.valueOf(highest), ""));
  }

  /** The nodes that lack that revision. */
  public List<NodeName> without(Revision revision) {
    return byNode.keySet().stream()
        .filter(node -> !Optional.of(revision).equals(byNode.get(node)))
        .toList();
  }
}
