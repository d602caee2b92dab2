package io.cairn.cluster.yaml;

import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** A syntactically valid value of the file; its meaning is checked later. */
public sealed interface Value {
  /** The value's source position. */
  SourceSpan at();

  /** A string, number or boolean. */
  record Word(SourceSpan at, String text) implements Value {}

  /** A list of strings. */
  record Words(SourceSpan at, List<Word> all) implements Value {
    public Words {
      all = List.copyOf(all);
    }
  }

  /** Several mappings of one form. */
  record Several(SourceSpan at, List<Fields> all) implements Value {
    public Several {
      all = List.copyOf(all);
    }
  }

  /** A key with its value. */
  record Field(SourceSpan key, Value value) {}

  /**
   * A mapping.
   *
   * @param at the position of its name, or of its start
   * @param byKey the keys with valid values
   * @param broken the keys that are missing or invalid; they were reported, so follow-up problems
   *     are suppressed
   */
  record Fields(SourceSpan at, SequencedMap<String, Field> byKey, Set<String> broken)
      implements Value {
    /** The text at that key. */
    public Optional<Word> word(String key) {
      return value(key).map(value -> (Word) value);
    }

    /** The list at that key. */
    public Optional<Words> words(String key) {
      return value(key).map(value -> (Words) value);
    }

    /** The mapping at that key. */
    public Optional<Fields> fields(String key) {
      return value(key).map(value -> (Fields) value);
    }

    /** The mappings at that key; empty if it is omitted. */
    public List<Fields> several(String key) {
      return value(key).map(value -> ((Several) value).all()).orElse(List.of());
    }

    /** The value at that key. */
    public Optional<Value> value(String key) {
      return Optional.ofNullable(byKey.get(key)).map(Field::value);
    }

    /** The position of the key, or of the mapping if the key is omitted. */
    public SourceSpan spot(String key) {
      return Optional.ofNullable(byKey.get(key)).map(Field::key).orElse(at);
    }

    /** Whether the key is absent, as opposed to valid or invalid. */
    public boolean omits(String key) {
      return !byKey.containsKey(key) && !broken.contains(key);
    }
  }
}
