package io.cairn.cluster.compose;

import io.cairn.cluster.yaml.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value of a Compose file, after aliases, merge keys and interpolation. */
sealed interface Element {
  int line();

  /**
   * A string, number or boolean.
   *
   * @param written before interpolation; only this may appear in a message
   */
  record Scalar(int line, String written, String text) implements Element {
    @Override
    public String toString() {
      return "line " + line + ": " + Problems.quote(written);
    }
  }

  /** A list. */
  record Sequence(int line, List<Element> all) implements Element {}

  /** A mapping, in file order. */
  record Mapping(int line, Map<String, Element> byKey) implements Element {}

  /** A null, or the value of an omitted key. */
  record Absent(int line) implements Element {}

  default boolean isPresent() {
    return !(this instanceof Absent);
  }

  default Map<String, Element> entries() {
    return switch (this) {
      case Mapping mapping -> mapping.byKey();
      case Absent _ -> Map.of();
      case Scalar _, Sequence _ -> throw ReadFailure.invalid(line(), "a mapping is expected");
    };
  }

  /** The items of a list; any other value is a list of one. */
  default List<Element> items() {
    return switch (this) {
      case Sequence sequence -> sequence.all();
      case Absent _ -> List.of();
      case Scalar _, Mapping _ -> List.of(this);
    };
  }

  default Scalar scalar() {
    if (this instanceof Scalar scalar) {
      return scalar;
    }
    throw ReadFailure.invalid(line(), "a string is expected");
  }

  default Element get(String key) {
    return entries().getOrDefault(key, new Absent(line()));
  }

  /** The string at that key, unless it is omitted or empty. */
  default Optional<Scalar> word(String key) {
    return Optional.of(get(key))
        .filter(Element::isPresent)
        .map(Element::scalar)
        .filter(word -> !word.text().isEmpty());
  }

  default String textOf(String key) {
    return word(key).map(Scalar::text).orElse("");
  }

  /** With the spellings of toBoolean in compose-go's loader/interpolate.go. */
  default boolean isTrue(String key) {
    return textOf(key).matches("(?i)true|y|yes|on");
  }

  /** The long syntax of a value whose short syntax is the string at that key. */
  default Element longForm(String key) {
    return this instanceof Scalar ? new Mapping(line(), Map.of(key, this)) : this;
  }
}
