package io.cairn.cluster.yaml;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;

/**
 * The values of {@code content}, which are the text of a file on the nodes. Unlike other values,
 * they may contain tabs, no-break spaces and typographic characters on purpose.
 */
final class ContentScalars {
  private final List<ScalarEvent> found = new ArrayList<>();
  private boolean followsKey;

  /** Takes the next event of the document, and tells whether it is such a value. */
  boolean accept(Event event) {
    boolean isContent = followsKey && event instanceof ScalarEvent;
    if (followsKey && event instanceof ScalarEvent scalar) {
      found.add(scalar);
    }
    followsKey = !isContent && event instanceof ScalarEvent key && key.getValue().equals("content");
    return isContent;
  }

  /**
   * The normalized text with the original whitespace in these values. Indentation keeps its plain
   * spaces, since it is YAML's and not the file's.
   */
  String restored(String plain, String original) {
    StringBuilder text = new StringBuilder(plain);
    for (ScalarEvent scalar : found) {
      int end = offset(plain, scalar.getEndMark());
      boolean isIndentation = false;
      for (int i = offset(plain, scalar.getStartMark()); i < end; i++) {
        char c = original.charAt(i);
        isIndentation = c == '\n' || c == '\r' || (isIndentation && Whitespace.isBlank(c));
        if (!isIndentation || c == '\t') {
          text.setCharAt(i, c);
        }
      }
    }
    return text.toString();
  }

  private static int offset(String text, Optional<Mark> mark) {
    return text.offsetByCodePoints(0, mark.orElseThrow().getIndex());
  }
}
