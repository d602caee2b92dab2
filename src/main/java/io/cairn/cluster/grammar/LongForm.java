package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.cluster.yaml.Value.Words;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a workload's {@code storage} and {@code address} stand for.
 *
 * @param layers the names of the added layers, bottom up
 * @param lines these layers in YAML, then a comment with the change to the workload's entry
 */
public record LongForm(String workload, List<String> layers, List<String> lines) {
  /** Names, paths, sizes and IPv4 addresses that YAML reads as text without quotes. */
  private static final Pattern PLAIN =
      Pattern.compile(
          "(?!(?i:true|false|yes|no|on|off|null)$)[A-Za-z/][\\w./=-]*|[\\d.]+[KMGTP]|(?:\\d+\\.){3}[\\d/]+");

  public LongForm {
    layers = List.copyOf(layers);
    lines = List.copyOf(lines);
  }

  /**
   * The long forms of a valid file, given as it was read and as {@link ShortForm} has expanded it.
   */
  public static List<LongForm> all(Fields read, Fields expanded) {
    Draft before = Draft.of(read);
    Draft after = Draft.of(expanded);
    return before.layers().keySet().stream()
        .flatMap(name -> of(name, before, after).stream())
        .toList();
  }

  private static Optional<LongForm> of(String name, Draft before, Draft after) {
    Fields workload = after.layer(name);
    boolean hasDisks = before.layer(name).omits("dedicated") && !workload.omits("dedicated");
    List<String> disks =
        hasDisks ? Draft.over(workload).stream().map(Word::text).toList() : List.of();
    List<String> layers =
        Stream.concat(
                Stream.of(ImpliedLayer.values())
                    .map(layer -> layer.of(name))
                    .filter(layer -> !disks.contains(layer)),
                disks.stream())
            .filter(
                layer -> after.layerNames().contains(layer) && !before.layerNames().contains(layer))
            .toList();
    if (layers.isEmpty()) {
      return Optional.empty();
    }
    String keys =
        before.layer(name).byKey().keySet().stream()
            .filter(workload::omits)
            .collect(Collectors.joining(" and "));
    String change =
        "# in "
            + name
            + ", remove "
            + keys
            + workload.value("over").map(over -> ", and set over: " + yaml(over)).orElse("")
            + DiskExpansion.KEYS.stream()
                .filter(_ -> hasDisks)
                .map(key -> ", " + key + ": " + FieldValues.text(workload, key))
                .collect(Collectors.joining());
    return Optional.of(
        new LongForm(
            name,
            layers,
            Stream.concat(
                    layers.stream().map(layer -> layer + ": " + yaml(after.layer(layer))),
                    Stream.of(change))
                .toList()));
  }

  /** Whether that layer is the workload, or one of the added layers. */
  public boolean includes(LayerName layer) {
    return workload.equals(layer.text()) || layers.contains(layer.text());
  }

  /** Whether the workload has {@code storage}, and not only an address. */
  public boolean hasStorage() {
    return layers.contains(ImpliedLayer.RESOURCE.of(workload));
  }

  private static String yaml(Value value) {
    return switch (value) {
      case Word word -> scalar(word.text());
      case Words words -> list(words.all());
      case Value.Several several -> list(several.all());
      case Fields fields ->
          fields.byKey().entrySet().stream()
              .map(each -> scalar(each.getKey()) + ": " + yaml(each.getValue().value()))
              .collect(Collectors.joining(", ", "{ ", " }"));
    };
  }

  private static String list(List<? extends Value> values) {
    return values.stream().map(LongForm::yaml).collect(Collectors.joining(", ", "[", "]"));
  }

  private static String scalar(String text) {
    return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "''") + "'";
  }
}
