package io.cairn.cluster.edit;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FormReader;
import io.cairn.cluster.grammar.ShortFormGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.YamlDocument;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An edit that renames a layer throughout a cluster file and records the old name as {@code was}.
 * The rest of the text is left unchanged.
 */
public final class NameEdit {
  private final String text;
  private final String from;
  private final String to;

  /** The replacements, by source position; a width of 0 is an insertion. */
  private final Map<Integer, Map.Entry<Integer, String>> edits = new TreeMap<>();

  private NameEdit(String text, LayerName from, LayerName to) {
    this.text = text;
    this.from = from.text();
    this.to = to.text();
  }

  /** The text with the new name; empty if it has no such layer. */
  public static Optional<String> edit(String text, LayerName from, LayerName to) {
    Problems problems = new Problems("", text);
    return new YamlDocument(text, problems)
        .root()
        .flatMap(new FormReader(problems)::file)
        .map(form -> Draft.of(form, Map.of()))
        .filter(draft -> draft.layers().containsKey(from.text()))
        .map(draft -> new NameEdit(text, from, to).of(draft));
  }

  private String of(Draft draft) {
    replace(draft.file().fields("layers").orElseThrow().spot(from), to);
    draft.layers().values().forEach(this::references);
    draft.file().words("priority").ifPresent(words -> words.all().forEach(this::reference));
    previousName(draft.layer(from));
    StringBuilder edited = new StringBuilder();
    int done = 0;
    for (Map.Entry<Integer, Map.Entry<Integer, String>> edit : edits.entrySet()) {
      edited.append(text, done, edit.getKey()).append(edit.getValue().getValue());
      done = edit.getKey() + edit.getValue().getKey();
    }
    return edited.append(text, done, text.length()).toString();
  }

  private void references(Value.Fields layer) {
    layer.fields(ShortFormGrammar.STORAGE).ifPresent(this::references);
    Draft.occupied(layer).forEach(this::reference);
    layer.value("on").map(Draft::words).orElse(List.of()).forEach(this::reference);
    layer
        .fields("cache")
        .flatMap(cache -> cache.value("on"))
        .map(Draft::words)
        .orElse(List.of())
        .forEach(this::reference);
  }

  private void reference(Value.Word word) {
    if (word.text().equals(from)) {
      replace(word.at(), to);
    }
  }

  /**
   * Inserts {@code was} after the type: on the same line in flow style, on a new line in block
   * style.
   */
  private void previousName(Value.Fields layer) {
    Optional<Value.Word> was = layer.word("was");
    if (was.isPresent()) {
      replace(was.get().at(), from);
      return;
    }
    int key = SizeEdit.offset(text, layer.spot("type"));
    SourceSpan type = layer.word("type").orElseThrow().at();
    int end = SizeEdit.offset(text, type) + type.width();
    int line = text.lastIndexOf('\n', key) + 1;
    if (text.substring(line, key).isBlank() && !isInBraces(layer, key)) {
      int next = text.indexOf('\n', end);
      insert(next < 0 ? text.length() : next, "\n" + text.substring(line, key) + "was: " + from);
    } else {
      insert(end, ", was: " + from);
    }
  }

  private boolean isInBraces(Value.Fields layer, int key) {
    return text.substring(SizeEdit.offset(text, layer.at()), key).contains("{");
  }

  private void replace(SourceSpan spot, String name) {
    edits.put(SizeEdit.offset(text, spot), Map.entry(spot.width(), name));
  }

  private void insert(int at, String more) {
    edits.put(at, Map.entry(0, more));
  }
}
