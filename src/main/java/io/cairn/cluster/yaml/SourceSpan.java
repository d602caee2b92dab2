package io.cairn.cluster.yaml;

import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * A stretch of one line of the text.
 *
 * @param line counted from 1
 * @param column counted from 1, in characters
 * @param width in characters, at least 1
 */
public record SourceSpan(int line, int column, int width) {
  /** The first character of the text. */
  public static final SourceSpan START = new SourceSpan(1, 1, 1);

  /** The span of a whole scalar, or of the first character of any other node. */
  public static SourceSpan of(Node node) {
    SourceSpan start = node.getStartMark().map(SourceSpan::at).orElse(START);
    if (!(node instanceof ScalarNode)) {
      return start;
    }
    return node.getEndMark()
        .filter(end -> end.getLine() + 1 == start.line)
        .map(
            end ->
                new SourceSpan(
                    start.line, start.column, Math.max(1, end.getColumn() + 1 - start.column)))
        .orElse(start);
  }

  /** The character at the mark. */
  static SourceSpan at(Mark mark) {
    return new SourceSpan(mark.getLine() + 1, mark.getColumn() + 1, 1);
  }

  /** The character at the mark, or the start of the text without a mark. */
  static SourceSpan at(Optional<Mark> mark) {
    return mark.map(SourceSpan::at).orElse(START);
  }
}
