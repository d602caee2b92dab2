package io.cairn.cluster.grammar;

/**
 * One key of the cluster file.
 *
 * @param otherwise the default, in words; empty for a required key
 * @param doc a description of one or two sentences
 * @param example an example value, as written in a file
 */
public record Key(
    String name, Shape shape, Presence presence, String otherwise, String doc, String example) {
  /** The choice between a required and an optional key. */
  enum Presence {
    REQUIRED,
    OPTIONAL
  }

  /**
   * Whether an empty value is the same as omitting the key. It is not where a forgotten value would
   * do more than intended: a partition without a size takes the whole disk, and a layer without
   * nodes is built on all of them.
   */
  public boolean mayBeEmpty() {
    return presence == Presence.OPTIONAL
        && switch (shape) {
          case Shape.Named _, Shape.OneOrMore _ -> true;
          case Shape.ListOf(var rule) -> rule != TextRule.NODE_NAME && rule != TextRule.OPENING;
          case Shape.Fields(var form) -> form.required().isEmpty();
          case Shape.Text _,
              Shape.Choice _,
              Shape.Count _,
              Shape.Flag _,
              Shape.TextOrFields _,
              Shape.OfType _,
              Shape.Over _,
              Shape.ByNode _ ->
              false;
        };
  }

  static Key required(String name, Shape shape, String doc, String example) {
    return new Key(name, shape, Presence.REQUIRED, "", doc, example);
  }

  static Key optional(String name, Shape shape, String otherwise, String doc, String example) {
    return new Key(name, shape, Presence.OPTIONAL, otherwise, doc, example);
  }
}
