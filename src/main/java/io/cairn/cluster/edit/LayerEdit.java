package io.cairn.cluster.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** An edit that appends an entry to the layers of a cluster file, and preserves the rest. */
public final class LayerEdit {
  private LayerEdit() {}

  /**
   * The text with the entry after the last layer; empty unless the layers are a block mapping.
   *
   * @param entry its lines, with the name at the margin
   */
  public static Optional<String> appended(String text, List<String> entry) {
    String newline = text.contains("\r\n") ? "\r\n" : "\n";
    List<String> lines = new ArrayList<>(List.of(text.split("\r?\n", -1)));
    int header =
        IntStream.range(0, lines.size())
            .filter(index -> lines.get(index).matches("layers *:\\s*(#.*)?"))
            .findFirst()
            .orElse(-1);
    Optional<String> indent = Optional.empty();
    int last = header;
    for (int index = header + 1; header >= 0 && index < lines.size(); index++) {
      String line = lines.get(index);
      if (line.matches("[^\\s#].*")) {
        break;
      }
      if (line.matches(" +\\S.*")) {
        last = index;
      }
      if (indent.isEmpty() && line.matches(" +[^\\s#].*")) {
        indent = Optional.of(line.replaceFirst("\\S.*", ""));
      }
    }
    if (indent.isEmpty()) {
      return Optional.empty();
    }
    lines.addAll(last + 1, entry.stream().map(indent.get()::concat).toList());
    return Optional.of(String.join(newline, lines));
  }
}
