package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.storage.ExistingDevice;
import io.cairn.graph.unit.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converters from a validated mapping's fields to graph values. */
public final class FieldValues {
  private FieldValues() {}

  public static String text(Value.Fields fields, String key) {
    return fields.word(key).orElseThrow().text();
  }

  static List<String> texts(Value.Fields fields, String key) {
    return fields
        .words(key)
        .map(words -> words.all().stream().map(Value.Word::text).toList())
        .orElse(List.of());
  }

  static Optional<Size> size(Value.Fields fields, String key) {
    return fields.word(key).flatMap(word -> Size.parse(word.text()));
  }

  static Optional<LayerName> layer(Value.Fields fields, String key) {
    return fields.word(key).map(word -> new LayerName(word.text()));
  }

  public static boolean isTrue(String text) {
    return text.equalsIgnoreCase("true");
  }

  /** Whether the flag at that key is true. */
  public static boolean isSet(Value.Fields fields, String key) {
    return fields.word(key).filter(word -> isTrue(word.text())).isPresent();
  }

  static List<NodeName> nodes(Value.Fields layer) {
    return texts(layer, "nodes").stream().map(NodeName::new).toList();
  }

  static Layer existing(LayerName name, Below over, Value.Fields layer, ExistingDevice kind) {
    return new ExistingLayer(name, over, nodes(layer), kind);
  }

  static List<SnapshotSchedule> snapshots(Value.Fields layer) {
    return layer.several("snapshots").stream()
        .map(
            each ->
                new SnapshotSchedule(
                    SnapshotSchedule.Period.of(text(each, "every")).orElseThrow(),
                    Integer.parseInt(text(each, "keep"))))
        .toList();
  }

  static Below over(Value value) {
    return switch (value) {
      case Value.Fields byNode -> {
        Map<NodeName, Below.Local> parts = new LinkedHashMap<>();
        byNode
            .byKey()
            .forEach((node, field) -> parts.put(new NodeName(node), local(field.value())));
        yield new Below.PerNode(parts);
      }
      case Value.Word _, Value.Words _, Value.Several _ -> local(value);
    };
  }

  private static Below.Local local(Value value) {
    return switch (value) {
      case Value.Word word -> backing(word);
      case Value.Words(var _, var all) when all.size() == 1 -> backing(all.getFirst());
      case Value.Words(var _, var all) ->
          new Below.Several(all.stream().map(FieldValues::backing).toList());
      case Value.Fields _, Value.Several _ ->
          throw new IllegalStateException("This is a bug in Cairn: nested over");
    };
  }

  private static Below.Backing backing(Value.Word over) {
    return Draft.isDisk(over)
        ? new Below.OnDisk(new DevicePath(over.text()))
        : new Below.OnLayer(new LayerName(over.text()));
  }
}
