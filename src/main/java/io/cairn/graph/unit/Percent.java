package io.cairn.graph.unit;

import java.util.Optional;
import java.util.regex.Pattern;

/** A percentage, as in {@code 80%}. */
public record Percent(int value) implements Comparable<Percent> {
  /** The syntax that {@link #parse} accepts, for messages. */
  public static final String RULE = "a whole number from 1 to 100 with %, as in 80%";

  private static final Pattern TEXT = Pattern.compile("([1-9]\\d?|100) ?%");

  /** Refuses a value outside 1 to 100. */
  public Percent {
    if (value < 1 || value > 100) {
      throw new IllegalArgumentException("not a percentage from 1 to 100: " + value);
    }
  }

  /** Parses {@link #RULE}; empty if the text is invalid. */
  public static Optional<Percent> parse(String text) {
    var matcher = TEXT.matcher(text);
    return matcher.matches()
        ? Optional.of(new Percent(Integer.parseInt(matcher.group(1))))
        : Optional.empty();
  }

  /** This percentage of the size, rounded down to whole bytes. */
  public Size of(Size whole) {
    long bytes = whole.bytes();
    return new Size(bytes / 100 * value + bytes % 100 * value / 100);
  }

  @Override
  public int compareTo(Percent other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return value + "%";
  }
}
