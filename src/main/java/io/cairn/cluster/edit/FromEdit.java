package io.cairn.cluster.edit;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.FormReader;
import io.cairn.cluster.grammar.ServiceFileGrammar;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.YamlDocument;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Lxc;
import io.cairn.graph.RouteHook;
import io.cairn.graph.Service;
import io.cairn.graph.ServiceFile;
import io.cairn.graph.Vip;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An edit that replaces each {@code from} with the {@code content} that it stands for, so that the
 * cluster file is complete without its directory. Secrets keep their {@code from}.
 */
public final class FromEdit {
  private FromEdit() {}

  /** The edited text; the text itself if the edit would change the cluster, as an alias can. */
  public static String inlined(String text, Cluster cluster) {
    Map<String, String> texts = new HashMap<>();
    for (Layer layer : cluster.layers().values()) {
      files(layer).stream()
          .filter(file -> file.from().isPresent() && !file.isSecret())
          .forEach(
              file ->
                  file.text().ifPresent(content -> texts.put(layer.name() + file.path(), content)));
    }
    if (texts.isEmpty()) {
      return text;
    }
    Map<String, Value.Fields> before = entries(text);
    // by position, from the end, so that an edit does not move the next one
    SortedMap<Integer, String> paths = new TreeMap<>(Comparator.reverseOrder());
    before.forEach(
        (path, file) -> {
          if (texts.containsKey(path)) {
            paths.put(SizeEdit.offset(text, file.spot(ServiceFileGrammar.FROM)), path);
          }
        });
    StringBuilder edited = new StringBuilder(text);
    paths.forEach(
        (key, path) -> {
          SourceSpan value =
              Objects.requireNonNull(before.get(path))
                  .word(ServiceFileGrammar.FROM)
                  .orElseThrow()
                  .at();
          int end = text.offsetByCodePoints(SizeEdit.offset(text, value), value.width());
          String content = quoted(Objects.requireNonNull(texts.get(path)));
          edited.replace(key, Math.max(key, end), ServiceFileGrammar.CONTENT + ": " + content);
        });
    Map<String, Value.Fields> after = entries(edited.toString());
    boolean isSame =
        after.keySet().equals(before.keySet())
            && after.entrySet().stream()
                .allMatch(
                    file ->
                        content(file.getValue())
                            .equals(
                                Optional.ofNullable(texts.get(file.getKey()))
                                    .or(
                                        () ->
                                            content(
                                                Objects.requireNonNull(
                                                    before.get(file.getKey()))))));
    return isSame ? edited.toString() : text;
  }

  private static Optional<String> content(Value.Fields file) {
    return file.word(ServiceFileGrammar.CONTENT).map(Value.Word::text);
  }

  /** The entries of the layer's {@code files}. */
  public static List<ServiceFile> files(Layer layer) {
    if (layer instanceof Lxc container) {
      return container.contents().files();
    }
    if (layer instanceof Vip address) {
      return address.route().map(RouteHook::files).orElse(List.of());
    }
    return layer instanceof Service service ? service.files() : List.of();
  }

  /** All files by their layer's name followed by their path; none if the text has an error. */
  private static Map<String, Value.Fields> entries(String text) {
    Problems problems = new Problems("", text);
    Map<String, Value.Fields> entries = new HashMap<>();
    new YamlDocument(text, problems)
        .root()
        .flatMap(new FormReader(problems)::file)
        .filter(_ -> !problems.haveErrors())
        .ifPresent(
            form ->
                Draft.of(form, Map.of())
                    .layers()
                    .forEach(
                        (name, layer) ->
                            ServiceFileGrammar.entries(layer)
                                .forEach((path, file) -> entries.put(name + path, file))));
    return entries;
  }

  /** A double-quoted scalar on one line, in ASCII (YAML 1.2, section 5.7). */
  private static String quoted(String text) {
    return text.codePoints()
        .mapToObj(
            c ->
                switch (c) {
                  case '\n' -> "\\n";
                  case '"', '\\' -> "\\" + Character.toString(c);
                  default -> c >= ' ' && c <= '~' ? Character.toString(c) : "\\U%08X".formatted(c);
                })
        .collect(Collectors.joining("", "\"", "\""));
  }
}
