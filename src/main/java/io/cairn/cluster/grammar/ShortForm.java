package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Problem;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value.Field;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.cluster.yaml.Value.Words;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.name.LayerName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The expansion of {@code storage} and {@code address} (decision 0023). It rewrites the parsed file
 * before any check, so that later stages see only declared layers.
 */
public record ShortForm(Problems problems) {
  /** The file in its long form. */
  public Fields in(Fields file) {
    Fields stored =
        replace(file, ShortFormGrammar.STORAGE, StorageExpansion.all(Draft.of(file), problems));
    return replace(
        stored, ShortFormGrammar.ADDRESS, AddressExpansion.all(Draft.of(stored), problems));
  }

  private Fields replace(Fields file, String key, Map<String, KeyExpansion> expansions) {
    if (expansions.isEmpty()) {
      return file;
    }
    Fields declared = file.fields("layers").orElseThrow();
    SequencedMap<String, Field> layers = new LinkedHashMap<>();
    Set<String> broken = new LinkedHashSet<>(declared.broken());
    for (String name : declared.byKey().keySet()) {
      Fields layer = declared.fields(name).orElseThrow();
      switch (expansions.get(name)) {
        case null -> {}
        case KeyExpansion.Added added -> {
          if (fits(added, layer, key, declared)) {
            added
                .layers()
                .forEach((implied, keys) -> layers.put(implied, new Field(keys.at(), keys)));
            layer = withOver(layer, key, added.over());
            for (Map.Entry<String, Word> further : added.keys().entrySet()) {
              layer = DefaultsResolver.with(layer, further.getKey(), further.getValue());
            }
          } else {
            broken.addAll(added.layers().keySet());
            layer = withUnknownOver(layer, key);
          }
        }
        case KeyExpansion.Failed(var names) -> {
          broken.addAll(names);
          layer = withUnknownOver(layer, key);
        }
      }
      layers.put(name, new Field(declared.spot(name), layer));
    }
    broken.removeAll(layers.keySet());
    return DefaultsResolver.with(file, "layers", new Fields(declared.at(), layers, broken));
  }

  /** Reports the first reason why the layers cannot be added. */
  private boolean fits(KeyExpansion.Added added, Fields workload, String key, Fields declared) {
    if (workload.value("over").filter(Fields.class::isInstance).isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.SHORT_FORM_KEYS, workload.spot("over"))
              .saw("'" + key + "', and an 'over' for each node", "the same 'over' on all nodes"));
      return false;
    }
    Problem problem = problems.at(ProblemCode.SHORT_FORM_NAME, workload.spot(key));
    for (String name : added.layers().keySet()) {
      String adds = "'%s' adds the layer '%s'".formatted(key, name);
      if (!LayerName.isValid(name)) {
        problems.add(
            problem
                .saw(adds + ", whose name is too long", LayerName.RULE)
                .correct("give this entry a shorter name"));
        return false;
      }
      if (!declared.omits(name)) {
        problems.add(
            problem
                .saw(adds + ", which the file also declares", "")
                .correct(
                    "declare all its layers and leave '"
                        + key
                        + "' out, or give a new entry another name"));
        return false;
      }
    }
    return true;
  }

  private static Fields withOver(Fields workload, String key, List<Word> over) {
    Fields rest = without(workload, key);
    return over.isEmpty()
        ? rest
        : DefaultsResolver.with(
            rest, "over", over.size() == 1 ? over.getFirst() : new Words(workload.spot(key), over));
  }

  /** Suppresses the problems that would follow from the missing layers. */
  private static Fields withUnknownOver(Fields workload, String key) {
    Set<String> broken = new HashSet<>(workload.broken());
    broken.add("over");
    return new Fields(workload.at(), without(workload, key, "over", "nodes").byKey(), broken);
  }

  private static Fields without(Fields fields, String... keys) {
    SequencedMap<String, Field> byKey = new LinkedHashMap<>(fields.byKey());
    List.of(keys).forEach(byKey::remove);
    return new Fields(fields.at(), byKey, fields.broken());
  }
}
