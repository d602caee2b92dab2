package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The physical disks at the bottom of each layer, which are its failure domain. */
final class BaseDisks {
  private final String node;
  private final Map<String, Set<String>> byLayer = new HashMap<>();

  /** Computes the disks for one node. */
  BaseDisks(Draft draft, DraftStack stack, String node) {
    this.node = node;
    stack.bottomUpOn(node).forEach(layer -> byLayer.put(layer, below(draft.layer(layer))));
  }

  /** The whole disks below that entry of {@code over}. */
  Set<String> of(Value.Word over) {
    return Draft.isDisk(over)
        ? Set.of(DiskChecks.wholeDisk(over.text()))
        : byLayer.getOrDefault(over.text(), Set.of());
  }

  /** The whole disks below those entries of {@code over}. */
  Set<String> of(List<Value.Word> backings) {
    return backings.stream()
        .flatMap(over -> of(over).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Set<String> below(Value.Fields layer) {
    List<Value.Word> chosen =
        layer.value("on").map(value -> Draft.words(value, node)).orElse(List.of());
    ProvidedKind offer = Draft.type(layer).offers();
    boolean chooses =
        (offer == ProvidedKind.VOLUME || offer == ProvidedKind.POOL) && !chosen.isEmpty();
    return of(chooses ? chosen : Draft.over(layer, node));
  }
}
