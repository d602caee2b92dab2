package io.cairn.view.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Running text: wrapped, counted, shortened. */
public final class Prose {
  private static final char NO_BREAK = '\u00a0';
  private static final Pattern BEFORE_UNIT = Pattern.compile("(?<=\\d) (?=%|[KMGTPE]iB|B\\b)");

  private Prose() {}

  /** Breaks at spaces; a word longer than the width stands alone on its line, whole. */
  public static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.strip().split("\\s+")) {
      if (!line.isEmpty() && length(line) + 1 + length(word) > width) {
        lines.add(line.toString());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    lines.add(line.toString());
    return lines;
  }

  /** Wraps a list at its commas; an item is broken only if it is too long for a line. */
  public static List<String> wrapList(String listed, int width) {
    String glued =
        Arrays.stream(listed.split(", "))
            .map(
                part ->
                    length(part) < width
                        ? part.replace(' ', NO_BREAK)
                        : BEFORE_UNIT.matcher(part).replaceAll(String.valueOf(NO_BREAK)))
            .collect(Collectors.joining(", "));
    return wrap(glued, width).stream().map(line -> line.replace(NO_BREAK, ' ')).toList();
  }

  /** The width in columns; every character used here is one column wide. */
  public static int length(CharSequence text) {
    return Character.codePointCount(text, 0, text.length());
  }

  /** Pads the text on the right to that width. */
  public static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - length(text)));
  }

  /** Truncates the text to that width, keeping the end, where paths differ. */
  public static String keepEnd(String text, int width, Glyphs glyphs) {
    if (length(text) <= width) {
      return text;
    }
    String dots = glyphs.ellipsis();
    int from = text.offsetByCodePoints(text.length(), -Math.max(0, width - dots.length()));
    return dots + text.substring(from);
  }

  /** Truncates the text to that width, keeping the start. */
  public static String keepStart(String text, int width, Glyphs glyphs) {
    if (length(text) <= width) {
      return text;
    }
    String dots = glyphs.ellipsis();
    return text.substring(0, text.offsetByCodePoints(0, Math.max(0, width - dots.length()))) + dots;
  }

  /** The sentence without its full stop, for embedding in another. */
  public static String clause(String sentence) {
    String text = sentence.strip();
    return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
  }

  /** As in {@code 0.4 s}, {@code 35 s}, {@code 2 min 05 s}, {@code 3 h 10 min}. */
  public static String span(Duration duration) {
    long seconds = duration.toSeconds();
    if (seconds < 10) {
      return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
    if (seconds < 60) {
      return seconds + " s";
    }
    if (seconds < 3600) {
      return String.format(Locale.ROOT, "%d min %02d s", seconds / 60, seconds % 60);
    }
    return String.format(Locale.ROOT, "%d h %02d min", seconds / 3600, seconds / 60 % 60);
  }

  /** A remaining time, rounded to a plausible precision, as in {@code 35 s}, {@code 2 min}. */
  public static String about(Duration duration) {
    long seconds = duration.toSeconds();
    if (seconds < 60) {
      return seconds + " s";
    }
    return seconds < 3600
        ? Math.ceilDiv(seconds, 60) + " min"
        : String.format(Locale.ROOT, "%d h %02d min", seconds / 3600, seconds / 60 % 60);
  }

  /** Every line of a text, indented. */
  public static List<String> indent(String text, String by) {
    return text.lines().map(line -> (by + line).stripTrailing()).toList();
  }
}
