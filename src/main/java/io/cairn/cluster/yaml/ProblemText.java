package io.cairn.cluster.yaml;

import java.util.Locale;

/**
 * The compiler-style rendering of a problem.
 *
 * <pre>
 * error FILE-11 Unknown key
 *   cluster.yaml:12:25: 'ovre' in layers.store1
 *     12 | store1: { type: btrfs, ovre: r0 }
 *        |                        ^^^^
 *   Expected: one of type, over, nodes, mount, options
 *   Did you mean 'over'?
 * </pre>
 */
final class ProblemText {
  /** Longer lines are cut around the problem, so that the caret stays on the screen. */
  private static final int WINDOW = 100;

  private ProblemText() {}

  static String of(Problem problem) {
    StringBuilder text = new StringBuilder();
    text.append(problem.severity().name().toLowerCase(Locale.ROOT)).append(' ');
    text.append(problem.code().id()).append(' ').append(problem.code().title()).append('\n');
    line(text, "", problem.position() + (problem.seen().isEmpty() ? "" : ": " + problem.seen()));
    if (!problem.sourceLine().isBlank()) {
      text.append(excerpt(problem).indent(4));
    }
    line(text, "Expected: ", problem.wanted());
    line(text, "", problem.why());
    if (problem.isGuess()) {
      line(
          text,
          "",
          Character.toUpperCase(problem.correction().charAt(0))
              + problem.correction().substring(1));
    } else {
      line(text, "Fix: ", problem.correction());
    }
    return text.toString();
  }

  /** The numbered source line with carets below the problem, without a final newline. */
  static String excerpt(Problem problem) {
    String number = Integer.toString(problem.position().line());
    int[] line = problem.sourceLine().codePoints().toArray();
    int caret = Math.min(problem.position().column() - 1, line.length);
    int from = line.length <= WINDOW ? 0 : Math.max(0, caret - WINDOW / 2);
    int to = Math.min(line.length, from + WINDOW);
    StringBuilder text = new StringBuilder();
    text.append(number).append(" | ").append(new String(line, from, to - from)).append('\n');
    text.repeat(' ', number.length()).append(" | ");
    for (int i = from; i < caret; i++) {
      text.append(line[i] == '\t' ? '\t' : ' ');
    }
    return text.repeat('^', Math.clamp(problem.width(), 1, Math.max(1, to - caret))).toString();
  }

  private static void line(StringBuilder text, String label, String content) {
    if (!content.isEmpty()) {
      text.append("  ").append(label).append(content.replace("\n", "\n    ")).append('\n');
    }
  }
}
