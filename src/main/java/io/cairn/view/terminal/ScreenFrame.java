package io.cairn.view.terminal;

import io.cairn.graph.unit.Plural;
import java.util.ArrayList;
import java.util.List;

/**
 * A text that fills a terminal and is drawn over its predecessor, line by line: nothing is cleared
 * first, so nothing flickers.
 */
public final class ScreenFrame {
  /**
   * Switches to the alternate screen (xterm mode 1049), hides the cursor (25), and disables line
   * wrapping (7).
   */
  public static final String ENTER = "\u001b[?1049h\u001b[?25l\u001b[?7l";

  /** Restores the normal screen. */
  public static final String LEAVE = "\u001b[?7h\u001b[?25h\u001b[?1049l";

  private static final String HOME = "\u001b[H";
  private static final String REST_OF_LINE = "\u001b[K";
  private static final String REST_OF_SCREEN = "\u001b[J";

  private ScreenFrame() {}

  /**
   * The sequence that draws a frame. Lines beyond the terminal's height are omitted, and counted.
   *
   * @param head the first line
   * @param height the terminal's height in lines
   */
  public static String of(String head, String text, int height, Screen screen) {
    List<String> all = text.lines().toList();
    int available = Math.max(2, height) - 1;
    List<String> lines = new ArrayList<>();
    lines.add(screen.paint(Color.FAINT, Prose.keepStart(head, screen.width(), screen.glyphs())));
    if (all.size() <= available) {
      lines.addAll(all);
    } else {
      lines.addAll(all.subList(0, available - 1));
      int more = all.size() - available + 1;
      lines.add(
          screen.paint(
              Color.FAINT, Plural.of(more, "more line") + ": 'cairn status' shows them all"));
    }
    // no line break after the last one: it would scroll
    return HOME + String.join(REST_OF_LINE + "\r\n", lines) + REST_OF_LINE + REST_OF_SCREEN;
  }
}
