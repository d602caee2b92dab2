package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The checks of a DRBD resource's {@code metadata}. */
record MetadataDeviceChecks(Draft draft, DraftStack stack, Problems problems) {
  private static final Set<ProvidedKind> KINDS =
      Set.of(ProvidedKind.PARTITION, ProvidedKind.ARRAY, ProvidedKind.VOLUME);

  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) ->
                Draft.metadataDevice(layer).ifPresent(value -> check(name, layer, value)));
  }

  private void check(String name, Value.Fields layer, Value value) {
    List<String> nodes = stack.nodesOf(name).orElse(List.of());
    for (Value.Word device : Draft.words(value)) {
      if (!isLocal(device)) {
        unsuitable(
            device.at(),
            "'" + device.text() + "'",
            "a disk, partition, array or lv that is not on DRBD, and is not being renamed");
      }
    }
    for (String node : nodes) {
      if (value instanceof Value.Fields byNode && byNode.omits(node)) {
        unsuitable(value.at(), "nothing for '" + node + "'", "an entry for every node");
      }
      List<String> occupied = Draft.occupied(layer, node).stream().map(Value.Word::text).toList();
      if (Set.copyOf(occupied).size() < occupied.size()) {
        unsuitable(
            value.at(), "the backing device of '" + node + "'", "another device, or no 'metadata'");
      }
    }
    if (value instanceof Value.Fields byNode && !nodes.isEmpty()) {
      byNode.byKey().keySet().stream()
          .filter(node -> draft.nodeNames().contains(node) && !nodes.contains(node))
          .forEach(
              node ->
                  unsuitable(
                      byNode.spot(node),
                      "an entry for '" + node + "'",
                      "only " + String.join(", ", nodes)));
    }
    if (nodes.size() > 2
        || stack.above(name).stream()
            .anyMatch(upper -> Draft.type(draft.layer(upper)).offers() == ProvidedKind.REPLICA)) {
      unsupported(value, "a third replica");
    }
    // a wiped disk decrypts to noise, so it would pass for a replica
    if (isOverLuks(name)
        || Draft.words(value).stream().map(Value.Word::text).anyMatch(this::isOverLuks)) {
      unsupported(value, "luks below the resource");
    }
    if (layer.word("resync-snapshot").filter(word -> FieldValues.isTrue(word.text())).isPresent()) {
      unsupported(value, "'resync-snapshot'");
    }
  }

  private boolean isOverLuks(String layer) {
    Set<String> encrypted = new HashSet<>();
    for (String name : stack.bottomUp()) {
      if (encrypted.contains(name)
          || Draft.type(draft.layer(name)).offers() == ProvidedKind.ENCRYPTED) {
        encrypted.addAll(stack.above(name));
      }
    }
    return encrypted.contains(layer);
  }

  /** True also for an unknown name, which is reported elsewhere. */
  private boolean isLocal(Value.Word device) {
    Value.Fields layer = draft.layers().get(device.text());
    return layer == null
        ? !device.text().startsWith("/dev/drbd")
        : KINDS.contains(Draft.type(layer).offers())
            && !stack.replicas().containsKey(device.text())
            && layer.omits("was");
  }

  private void unsuitable(SourceSpan at, String seen, String wanted) {
    problems.add(problems.at(ProblemCode.METADATA_DEVICE, at).saw(seen, wanted));
  }

  private void unsupported(Value value, String feature) {
    problems.add(
        problems
            .at(ProblemCode.METADATA_FEATURE, value.at())
            .saw("'metadata' with " + feature, "only one of the two"));
  }
}
