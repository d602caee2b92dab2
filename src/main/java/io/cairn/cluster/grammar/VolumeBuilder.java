package io.cairn.cluster.grammar;

import static io.cairn.cluster.grammar.FieldValues.nodes;
import static io.cairn.cluster.grammar.FieldValues.over;
import static io.cairn.cluster.grammar.FieldValues.size;
import static io.cairn.cluster.grammar.FieldValues.text;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.storage.AutoExtend;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Percent;
import java.util.Optional;

/** The builder of volumes and thin pools from validated drafts. */
public final class VolumeBuilder {
  private VolumeBuilder() {}

  static LogicalVolume volume(LayerName name, Below over, Value.Fields layer) {
    return new LogicalVolume(
        name,
        over,
        nodes(layer),
        layer.value("on").map(FieldValues::over),
        volumeSize(layer),
        layer.fields("cache").map(VolumeBuilder::cache),
        FieldValues.layer(layer, "was"));
  }

  static ThinPool pool(LayerName name, Below over, Value.Fields layer) {
    return new ThinPool(
        name,
        over,
        nodes(layer),
        layer.value("on").map(FieldValues::over),
        volumeSize(layer),
        size(layer, "metadata"),
        size(layer, "chunk"),
        layer
            .fields("autoextend")
            .map(fields -> new AutoExtend(percent(fields, "at"), percent(fields, "by")))
            .orElse(AutoExtend.DEFAULT),
        FieldValues.layer(layer, "was"));
  }

  static ThinVolume thin(LayerName name, Below over, Value.Fields layer) {
    return new ThinVolume(
        name,
        over,
        nodes(layer),
        size(layer, "size").orElseThrow(),
        FieldValues.snapshots(layer),
        FieldValues.layer(layer, "was"));
  }

  private static VolumeSize volumeSize(Value.Fields layer) {
    return VolumeSize.parse(text(layer, "size")).orElseThrow();
  }

  private static Cache cache(Value.Fields cache) {
    Cache.Kind kind = kind(cache);
    return new Cache(
        over(cache.value("on").orElseThrow()),
        size(cache, "size").orElseThrow(),
        size(cache, "metadata"),
        mode(cache, kind),
        kind);
  }

  public static Cache.Kind kind(Value.Fields cache) {
    return cache.word("type").filter(word -> word.text().equals("dm-writecache")).isPresent()
        ? Cache.Kind.DM_WRITECACHE
        : Cache.Kind.DM_CACHE;
  }

  public static Cache.Mode mode(Value.Fields cache, Cache.Kind kind) {
    Optional<String> said = cache.word("mode").map(Value.Word::text);
    Cache.Mode otherwise =
        switch (kind) {
          case DM_CACHE -> Cache.Mode.WRITETHROUGH;
          case DM_WRITECACHE -> Cache.Mode.WRITEBACK;
        };
    return said.map(
            word -> word.equals("writeback") ? Cache.Mode.WRITEBACK : Cache.Mode.WRITETHROUGH)
        .orElse(otherwise);
  }

  public static Percent percent(Value.Word word) {
    return Percent.parse(word.text()).orElseThrow();
  }

  private static Percent percent(Value.Fields fields, String key) {
    return percent(fields.word(key).orElseThrow());
  }
}
