package io.cairn.cluster.grammar;

import java.util.List;
import java.util.stream.Collectors;

/** The kind of value that a key takes. */
public sealed interface Shape {
  /** A string. */
  record Text(TextRule rule) implements Shape {}

  /**
   * One of a fixed set of words.
   *
   * @param words the accepted words
   * @param later words reserved for a later version
   */
  record Choice(List<String> words, List<String> later) implements Shape {
    public Choice {
      words = List.copyOf(words);
      later = List.copyOf(later);
    }

    static Choice of(String... words) {
      return new Choice(List.of(words), List.of());
    }

    Choice later(String... words) {
      return new Choice(this.words, List.of(words));
    }
  }

  /** A whole number, both ends included. */
  record Count(int from, int to) implements Shape {}

  /** A boolean. */
  record Flag() implements Shape {}

  /** A non-empty list of strings. */
  record ListOf(TextRule rule) implements Shape {}

  /** A mapping from names to values. */
  record Named(TextRule name, Shape value) implements Shape {
    /** A minimal example, as in {@code node1: { ssh: root@10.1.0.5 }}. */
    String example() {
      String entry =
          switch (value) {
            case Fields(var form) ->
                form.keys().stream()
                    .filter(key -> key.presence() == Key.Presence.REQUIRED)
                    .map(key -> key.name() + ": " + key.example())
                    .collect(Collectors.joining(", ", "{ ", " }"));
            case OfType _ -> "{ type: drbd, over: /dev/disk/by-id/virtio-store1 }";
            case Text _,
                Choice _,
                Count _,
                Flag _,
                ListOf _,
                Named _,
                OneOrMore _,
                TextOrFields _,
                Over _,
                ByNode _ ->
                "1G";
          };
      return name.example() + ": " + entry;
    }
  }

  /** A mapping with fixed keys. */
  record Fields(Form form) implements Shape {}

  /** A mapping with one required key, or only the text of that key. */
  record TextOrFields(Text text, Form form) implements Shape {}

  /**
   * A mapping with fixed keys, or a list of such mappings.
   *
   * @param words words that may replace a mapping; each is read as a mapping with that word as its
   *     key
   */
  record OneOrMore(Form form, List<String> words) implements Shape {
    public OneOrMore {
      words = List.copyOf(words);
    }
  }

  /** A layer's mapping, whose keys depend on its type. */
  record OfType(List<LayerType> types) implements Shape {
    public OfType {
      types = List.copyOf(types);
    }
  }

  /** The value of {@code over}: a layer name, a device path, or one of these per node. */
  record Over(Many many) implements Shape {}

  /** One value for all nodes, or one for each. */
  record ByNode(Shape each) implements Shape {}

  /** The number of devices that {@code over} accepts. */
  enum Many {
    ONE,
    SEVERAL
  }
}
