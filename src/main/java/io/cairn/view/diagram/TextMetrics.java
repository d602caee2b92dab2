package io.cairn.view.diagram;

import java.util.ArrayList;
import java.util.List;

/**
 * Text width estimates for an unknown font. They assume DejaVu Sans, one of the widest common
 * fonts, so that text also fits in others.
 */
final class TextMetrics {
  /** The maximum width of bold text relative to regular text. */
  static final double BOLD = 1.12;

  private TextMetrics() {}

  /** The width in pixels at that font size. */
  static double width(String text, double size) {
    return text.codePoints().mapToDouble(TextMetrics::advance).sum() * size;
  }

  /** A character's width as a fraction of the font size. */
  private static double advance(int character) {
    if ("ijlI.,:;!|'".indexOf(character) >= 0) {
      return 0.34;
    }
    if ("ftr()[]{}/- \"".indexOf(character) >= 0) {
      return 0.42;
    }
    if ("mwMW%@—…".indexOf(character) >= 0) {
      return 1.0;
    }
    if ("+~=<>".indexOf(character) >= 0 || Character.isUpperCase(character)) {
      return 0.8;
    }
    return character < 0x250 ? 0.64 : 1.0;
  }

  /** Wraps the text to that width; a single word that is wider is truncated. */
  static List<String> wrap(String text, double width, double size) {
    List<String> lines = new ArrayList<>();
    String line = "";
    for (String word : text.strip().split("\\s+")) {
      String longer = line.isEmpty() ? word : line + " " + word;
      if (line.isEmpty() || width(longer, size) <= width) {
        line = longer;
      } else {
        lines.add(shortened(line, width, size));
        line = word;
      }
    }
    lines.add(shortened(line, width, size));
    return lines;
  }

  /** The text, truncated with an ellipsis if it exceeds that width. */
  static String shortened(String text, double width, double size) {
    if (width(text, size) <= width) {
      return text;
    }
    int end = text.length();
    while (end > 0 && width(text.substring(0, end) + "…", size) > width) {
      end = text.offsetByCodePoints(end, -1);
    }
    return text.substring(0, end) + "…";
  }
}
