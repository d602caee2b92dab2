package io.cairn.web.page;

import io.cairn.contract.LayerState;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.view.diagram.DiagramSvg;
import io.cairn.view.status.LayerTree;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The layers on each node: as a diagram, and as a list for narrow screens and large clusters.
 *
 * @param svg escaped by its writer; empty if there are too many nodes
 */
record StackPanel(String svg, List<Row> rows) {
  /** A layer with its states; nodes in the same state share an entry. */
  record Row(String name, String type, List<Placement> placements) {}

  /** A state, and the nodes that have it. */
  record Placement(String nodes, Badge state) {}

  static StackPanel of(LiveState live) {
    Status status = live.status();
    Cluster cluster = status.cluster();
    Map<LayerName, List<LayerState>> states =
        status.layers().stream().collect(Collectors.groupingBy(LayerState::layer));
    return new StackPanel(
        cluster.nodes().size() > Page.MOST_NODES ? "" : DiagramSvg.embedded(live),
        LayerTree.of(cluster, cluster.bottomUp()).reversed().stream()
            .map(LayerTree.Line::layer)
            .map(
                layer ->
                    new Row(
                        layer.name().text(),
                        layer.typeName(),
                        placements(states.getOrDefault(layer.name(), List.of()))))
            .toList());
  }

  private static List<Placement> placements(List<LayerState> states) {
    Map<Badge, List<String>> nodes = new LinkedHashMap<>();
    for (LayerState state : states) {
      nodes
          .computeIfAbsent(Badge.of(state.health(), state.role()), _ -> new ArrayList<>())
          .add(state.node().text());
    }
    return nodes.entrySet().stream()
        .map(
            entry ->
                new Placement(
                    entry.getValue().size() > Page.MOST_NODES
                        ? entry.getValue().size() + " nodes"
                        : String.join(", ", entry.getValue()),
                    entry.getKey()))
        .toList();
  }
}
