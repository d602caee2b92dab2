package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.Value.Field;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The keys of an implied layer. A copied key keeps its position, for messages and edits; any other
 * has that of the key that implies the layer.
 */
record ImpliedKeys(Fields fields) {
  static ImpliedKeys of(String type, SourceSpan at) {
    return new ImpliedKeys(new Fields(at, new LinkedHashMap<>(), Set.of())).with("type", type);
  }

  ImpliedKeys with(String key, String text) {
    return with(key, new Word(fields.at(), text));
  }

  ImpliedKeys with(String key, Value value) {
    return new ImpliedKeys(DefaultsResolver.with(fields, key, value));
  }

  /** With a value that the user wrote under another key. */
  ImpliedKeys with(String key, Field written) {
    SequencedMap<String, Field> byKey = new LinkedHashMap<>(fields.byKey());
    byKey.put(key, written);
    return new ImpliedKeys(new Fields(fields.at(), byKey, fields.broken()));
  }

  /** With those of the keys that the user wrote, which replace earlier values. */
  ImpliedKeys copying(Fields written, String... keys) {
    SequencedMap<String, Field> byKey = new LinkedHashMap<>(fields.byKey());
    for (String key : keys) {
      Optional.ofNullable(written.byKey().get(key)).ifPresent(field -> byKey.put(key, field));
    }
    return new ImpliedKeys(new Fields(fields.at(), byKey, fields.broken()));
  }
}
