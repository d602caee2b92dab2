package io.cairn.web.page;

import io.cairn.app.InspectCluster;
import io.cairn.contract.Engines;
import io.cairn.contract.LayerGuide.Use;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.view.explain.Explanation;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.Verdict;
import java.util.List;
import java.util.stream.Collectors;

/** The content of {@code cairn explain --live} for one layer. */
record LayerPanel(
    String name,
    String type,
    String title,
    List<TextSpan> about,
    List<List<TextSpan>> does,
    List<OnNode> states,
    List<Sizes> sizes,
    List<List<TextSpan>> failures,
    List<Use> commands,
    List<Use> commandsOnNode,
    List<PlanPanel.Row> steps) {
  /** The layer's state on one node. */
  record OnNode(String node, Badge state, String detail) {}

  /** The sentences on the layer's size that apply to these nodes. */
  record Sizes(String nodes, List<List<TextSpan>> sentences) {}

  static LayerPanel of(LiveState live, Layer layer, Engines engines) {
    Explanation explanation = Explanation.of(live, layer, InspectCluster.purpose(layer), engines);
    return new LayerPanel(
        layer.name().text(),
        layer.typeName(),
        explanation.purpose().title(),
        TextSpan.of(explanation.purpose().about()),
        explanation.purpose().does().stream().map(TextSpan::of).toList(),
        live.status().layers().stream()
            .filter(state -> state.layer().equals(layer.name()))
            .map(
                state ->
                    new OnNode(state.node().text(), Badge.of(state.health()), Verdict.words(state)))
            .toList(),
        explanation.sizes().entrySet().stream()
            .map(
                entry ->
                    new Sizes(
                        entry.getValue().stream()
                            .map(NodeName::text)
                            .collect(Collectors.joining(", ")),
                        entry.getKey().stream().map(TextSpan::of).toList()))
            .toList(),
        explanation.failures().stream().map(TextSpan::of).toList(),
        explanation.commandsOfCairn(),
        explanation.commandsOnNode(),
        explanation.differences().stream().map(PlanPanel.Row::of).toList());
  }
}
