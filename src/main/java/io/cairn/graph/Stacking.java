package io.cairn.graph;

import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The dependency order of the layers and the indexes derived from it. It is computed once, because
 * every engine queries it repeatedly and clusters have many layers.
 *
 * @param bottomUp the layers in dependency order; ties keep the order of the file
 * @param places each layer's index in that list
 * @param upper the layers directly over each, in file order
 * @param nodes the nodes that each layer is built on
 * @param mobility the mobility of each layer
 * @param on the layers of each node, bottom up
 * @param disks the disks of each node, with the layers directly over each, in file order
 */
record Stacking(
    List<Layer> bottomUp,
    Map<LayerName, Integer> places,
    Map<LayerName, List<LayerName>> upper,
    Map<LayerName, List<NodeName>> nodes,
    Map<LayerName, Mobility> mobility,
    Map<NodeName, List<Layer>> on,
    Map<NodeName, SequencedMap<DevicePath, List<LayerName>>> disks) {

  /** Refuses layers with a circular dependency. */
  static Stacking of(SequencedMap<NodeName, Node> nodes, SequencedMap<LayerName, Layer> layers) {
    Map<LayerName, List<LayerName>> upper = new HashMap<>();
    for (Layer layer : layers.values()) {
      needed(layer).forEach(name -> add(upper, name, layer.name()));
    }
    List<Layer> bottomUp = order(layers, upper);
    Map<LayerName, Integer> places = new HashMap<>();
    Map<LayerName, List<NodeName>> nodesOf = new HashMap<>();
    Map<LayerName, Mobility> mobility = new HashMap<>();
    Map<NodeName, Integer> inFile = new LinkedHashMap<>();
    Map<NodeName, List<Layer>> on = new HashMap<>();
    nodes.keySet().forEach(node -> inFile.put(node, inFile.size()));
    for (Layer layer : bottomUp) {
      places.put(layer.name(), places.size());
      List<NodeName> there = nodesOf(layer, inFile, name -> found(nodesOf, name));
      nodesOf.put(layer.name(), there);
      mobility.put(
          layer.name(),
          Mobility.of(layer, lower(layer).stream().map(name -> found(mobility, name)).toList()));
      there.forEach(node -> add(on, node, layer));
    }
    on.replaceAll((_, found) -> List.copyOf(found));
    return new Stacking(bottomUp, places, upper, nodesOf, mobility, on, disks(layers, nodesOf));
  }

  /** The layers directly below, each once. */
  static List<LayerName> lower(Layer layer) {
    return layersIn(layer.over());
  }

  /** The layers directly below, and those {@link Layer#beside} it. */
  static List<LayerName> needed(Layer layer) {
    return Stream.concat(lower(layer).stream(), layersIn(layer.beside()).stream())
        .distinct()
        .toList();
  }

  static List<Below.Backing> occupied(Layer layer, NodeName node) {
    return Stream.of(layer.over(), layer.beside()).flatMap(it -> it.on(node).stream()).toList();
  }

  private static List<LayerName> layersIn(Below below) {
    List<LayerName> lower = new ArrayList<>();
    for (Below.Backing part : below.parts()) {
      if (part instanceof Below.OnLayer(var name)) {
        lower.add(name);
      }
    }
    return List.copyOf(lower);
  }

  /** The layers directly over that one. */
  List<LayerName> above(LayerName layer) {
    return upper.getOrDefault(layer, List.of());
  }

  List<NodeName> nodesOf(LayerName layer) {
    return found(nodes, layer);
  }

  Mobility mobility(LayerName layer) {
    return found(mobility, layer);
  }

  List<Layer> on(NodeName node) {
    return on.getOrDefault(node, List.of());
  }

  SequencedMap<DevicePath, List<LayerName>> disksOf(NodeName node) {
    return disks.getOrDefault(node, new LinkedHashMap<>());
  }

  /** The dependency order, bottom up. */
  Comparator<LayerName> order() {
    return Comparator.comparing(name -> found(places, name));
  }

  private static List<NodeName> nodesOf(
      Layer layer, Map<NodeName, Integer> nodes, Function<LayerName, List<NodeName>> known) {
    if (!layer.declaredNodes().isEmpty()) {
      return layer.declaredNodes();
    }
    return switch (layer.over()) {
      case Below.Local local -> common(local, nodes, known);
      case Below.PerNode(var byNode) ->
          nodes.keySet().stream().filter(byNode::containsKey).toList();
    };
  }

  /** The nodes that have all the lower layers, in file order; a disk may be on any node. */
  private static List<NodeName> common(
      Below.Local local, Map<NodeName, Integer> nodes, Function<LayerName, List<NodeName>> known) {
    Optional<List<NodeName>> common = Optional.empty();
    for (Below.Backing backing : local.backings()) {
      if (backing instanceof Below.OnLayer(var lower)) {
        List<NodeName> there = known.apply(lower);
        common = Optional.of(common.map(some -> both(some, there)).orElse(there));
      }
    }
    return common.map(some -> inOrder(some, nodes)).orElseGet(() -> List.copyOf(nodes.keySet()));
  }

  private static List<NodeName> both(List<NodeName> some, List<NodeName> others) {
    return some.stream().filter(others::contains).toList();
  }

  private static List<NodeName> inOrder(List<NodeName> some, Map<NodeName, Integer> nodes) {
    return some.stream().sorted(Comparator.comparing(nodes::get)).toList();
  }

  private static <T> T found(Map<LayerName, T> all, LayerName name) {
    return Optional.ofNullable(all.get(name))
        .orElseThrow(() -> new IllegalStateException("This is a bug in Cairn: no layer " + name));
  }

  private static <K, V> void add(Map<K, List<V>> all, K key, V value) {
    all.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
  }

  /** Sorts in rounds: each round takes the layers that depend only on earlier rounds. */
  private static List<Layer> order(
      SequencedMap<LayerName, Layer> layers, Map<LayerName, List<LayerName>> upper) {
    Map<LayerName, Integer> waitsFor = new HashMap<>();
    layers.values().forEach(layer -> waitsFor.put(layer.name(), needed(layer).size()));
    Map<LayerName, Integer> inFile = new HashMap<>();
    layers.keySet().forEach(name -> inFile.put(name, inFile.size()));
    List<Layer> ordered = new ArrayList<>();
    List<LayerName> round =
        layers.keySet().stream().filter(name -> found(waitsFor, name) == 0).toList();
    while (!round.isEmpty()) {
      List<LayerName> next = new ArrayList<>();
      for (LayerName name : round) {
        ordered.add(found(layers, name));
        for (LayerName above : upper.getOrDefault(name, List.of())) {
          if (waitsFor.merge(above, -1, Integer::sum) == 0) {
            next.add(above);
          }
        }
      }
      next.sort(Comparator.comparing(name -> found(inFile, name)));
      round = next;
    }
    if (ordered.size() < layers.size()) {
      ordered.forEach(layer -> waitsFor.remove(layer.name()));
      throw new IllegalArgumentException("circular layer dependency: " + waitsFor.keySet());
    }
    return List.copyOf(ordered);
  }

  private static Map<NodeName, SequencedMap<DevicePath, List<LayerName>>> disks(
      SequencedMap<LayerName, Layer> layers, Map<LayerName, List<NodeName>> nodesOf) {
    Map<NodeName, SequencedMap<DevicePath, List<LayerName>>> disks = new HashMap<>();
    for (Layer layer : layers.values()) {
      for (NodeName node : found(nodesOf, layer.name())) {
        for (Below.Backing backing : occupied(layer, node)) {
          if (backing instanceof Below.OnDisk(var path)) {
            SequencedMap<DevicePath, List<LayerName>> here =
                disks.computeIfAbsent(node, _ -> new LinkedHashMap<>());
            add(here, path, layer.name());
          }
        }
      }
    }
    return disks;
  }
}
