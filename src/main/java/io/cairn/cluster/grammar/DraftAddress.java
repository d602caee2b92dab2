package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.SiteAddress;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Subnet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The {@code network} and {@code address} of a draft's layer, which a floating IP may give by node.
 */
public record DraftAddress(Value.Fields layer) {
  public static final List<String> KEYS = List.of("network", "address");

  /** The entries of that key, if it is given by node. */
  public Optional<Value.Fields> entries(String key) {
    return layer.value(key).filter(Value.Fields.class::isInstance).map(Value.Fields.class::cast);
  }

  public boolean isByNode() {
    return KEYS.stream().anyMatch(key -> entries(key).isPresent());
  }

  private Stream<String> nodes() {
    return KEYS.stream()
        .flatMap(key -> entries(key).stream())
        .flatMap(all -> all.byKey().keySet().stream())
        .distinct();
  }

  /** The layer with that node's values. A key that lacks the node counts as invalid. */
  public Value.Fields on(String node) {
    SequencedMap<String, Value.Field> byKey = new LinkedHashMap<>(layer.byKey());
    Set<String> broken = new HashSet<>(layer.broken());
    for (String key : KEYS) {
      entries(key)
          .ifPresent(
              all -> {
                Value.Field own = all.byKey().get(node);
                if (own == null) {
                  byKey.remove(key);
                  broken.add(key);
                } else {
                  byKey.put(key, own);
                }
              });
    }
    return new Value.Fields(layer.at(), byKey, broken);
  }

  /** The layer once for each distinct pair of network and address. */
  public List<Value.Fields> sites() {
    if (!isByNode()) {
      return List.of(layer);
    }
    Map<List<Optional<String>>, Value.Fields> distinct = new LinkedHashMap<>();
    nodes()
        .map(this::on)
        .forEach(
            site ->
                distinct.putIfAbsent(
                    KEYS.stream().map(key -> site.word(key).map(Value.Word::text)).toList(), site));
    return List.copyOf(distinct.values());
  }

  SiteAddress first() {
    return read(sites().getFirst());
  }

  Map<NodeName, SiteAddress> byNode() {
    Map<NodeName, SiteAddress> all = new LinkedHashMap<>();
    nodes().forEach(node -> all.put(new NodeName(node), read(on(node))));
    return all;
  }

  private static SiteAddress read(Value.Fields site) {
    return new SiteAddress(
        site.word("network").map(word -> new NetworkName(word.text())),
        Subnet.parse(FieldValues.text(site, "address")).orElseThrow());
  }
}
