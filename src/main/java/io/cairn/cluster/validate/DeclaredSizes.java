package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.GraphBuilder;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.VgLayout;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Upper bounds of layer sizes on one node, from the file alone; disk sizes are unknown. Engine
 * metadata counts as zero, so anything above a bound is certainly too large.
 */
final class DeclaredSizes {
  private final Draft draft;
  private final String node;
  private final Map<String, Size> devices = new HashMap<>();
  private final SequencedMap<String, VgLayout> groups = new TreeMap<>();

  DeclaredSizes(Draft draft, DraftStack stack, String node) {
    this.draft = draft;
    this.node = node;
    for (String name : stack.bottomUpOn(node)) {
      Value.Fields layer = draft.layer(name);
      if (Draft.type(layer).offers() == ProvidedKind.GROUP) {
        group(name, layer, stack);
      } else {
        device(name, layer).ifPresent(size -> devices.put(name, size));
      }
    }
  }

  /** The groups whose size is known, with their layouts. */
  SequencedMap<String, VgLayout> groups() {
    return groups;
  }

  private Optional<Size> of(Value.Word over) {
    return Draft.isDisk(over) ? Optional.empty() : Optional.ofNullable(devices.get(over.text()));
  }

  private Optional<Size> device(String name, Value.Fields layer) {
    return switch (Draft.type(layer).offers()) {
      case PARTITION, THIN -> layer.word("size").flatMap(word -> Size.parse(word.text()));
      case ARRAY -> array(layer);
      case VOLUME ->
          Draft.over(layer, node).stream()
              .flatMap(over -> Optional.ofNullable(groups.get(over.text())).stream())
              .flatMap(
                  division ->
                      Optional.ofNullable(division.parts().get(new LayerName(name))).stream())
              .map(part -> part.data().size())
              .findFirst()
              .or(() -> layer.word("size").flatMap(word -> Size.parse(word.text())))
              .map(size -> Extents.holding(size).size());
      case ENCRYPTED ->
          Draft.over(layer, node).stream().findFirst().flatMap(this::of).map(Luks::usable);
      case REPLICA -> Draft.over(layer, node).stream().findFirst().flatMap(this::of);
      case DISK, GROUP, POOL, FILE_SYSTEM, SHARED, NOTHING, MACHINE, ADDRESS, TIMER, SERVICE ->
          Optional.empty();
    };
  }

  private Optional<Size> array(Value.Fields layer) {
    Optional<List<Size>> members = all(Draft.over(layer, node));
    RaidLevel level =
        RaidLevel.valueOf(layer.word("type").orElseThrow().text().toUpperCase(Locale.ROOT));
    return members
        .filter(sizes -> sizes.size() >= level.leastMembers())
        .map(sizes -> level.capacity(sizes));
  }

  private Optional<List<Size>> all(List<Value.Word> backings) {
    List<Size> sizes = new ArrayList<>();
    backings.forEach(over -> of(over).ifPresent(sizes::add));
    return sizes.isEmpty() || sizes.size() < backings.size()
        ? Optional.empty()
        : Optional.of(sizes);
  }

  private void group(String name, Value.Fields layer, DraftStack stack) {
    all(Draft.over(layer, node))
        .map(
            sizes ->
                sizes.stream()
                    .map(size -> Extents.ofDevice(size, Extents.DATA_START))
                    .reduce(Extents.NONE, Extents::plus))
        .ifPresent(total -> groups.put(name, VgLayout.of(total, inGroup(name, stack))));
  }

  /** The valid volumes and pools of the group. */
  private List<Layer> inGroup(String group, DraftStack stack) {
    List<Layer> found = new ArrayList<>();
    for (String name : stack.on(node)) {
      Value.Fields layer = draft.layer(name);
      ProvidedKind offer = Draft.type(layer).offers();
      boolean takes = offer == ProvidedKind.VOLUME || offer == ProvidedKind.POOL;
      if (takes
          && isWhole(layer)
          && !layer.omits("size")
          && Draft.over(layer, node).stream().anyMatch(w -> w.text().equals(group))) {
        found.add(GraphBuilder.layer(new LayerName(name), layer));
      }
    }
    return found;
  }

  private static boolean isWhole(Value.Fields fields) {
    return fields.broken().isEmpty()
        && fields.byKey().values().stream()
            .allMatch(field -> !(field.value() instanceof Value.Fields nested) || isWhole(nested));
  }
}
