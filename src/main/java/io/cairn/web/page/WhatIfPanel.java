package io.cairn.web.page;

import io.cairn.contract.Health;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Plural;
import io.cairn.view.explain.Consequence;
import io.cairn.view.explain.Fault;
import io.cairn.view.explain.Risks;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The failures that a viewer can select, and the effects of the selected one.
 *
 * @param chosen one scenario; the worst, unless the viewer has selected another
 */
record WhatIfPanel(List<OfNode> nodes, List<Chosen> chosen) {
  /** The failures of a node and its parts. */
  record OfNode(String name, List<Choice> choices) {}

  /** A failure, with its worst outcome. */
  record Choice(String id, String part, Badge outcome, boolean isChosen) {
    String fragment() {
      return URLEncoder.encode(id, StandardCharsets.UTF_8);
    }
  }

  /** The selected failure. */
  record Chosen(String fault, List<Row> effects) {}

  /** One of its effects. */
  record Row(String subject, Badge outcome, List<TextSpan> spans) {}

  static WhatIfPanel of(List<Risks.Scenario> scenarios, String id) {
    Optional<Risks.Scenario> chosen =
        scenarios.stream()
            .filter(scenario -> scenario.fault().id().equals(id))
            .findFirst()
            .or(() -> scenarios.stream().max(Comparator.comparing(Risks.Scenario::outcome)));
    Map<NodeName, List<Choice>> nodes = new LinkedHashMap<>();
    for (Risks.Scenario scenario : scenarios) {
      Fault fault = scenario.fault();
      nodes
          .computeIfAbsent(fault.node(), _ -> new ArrayList<>())
          .add(
              new Choice(
                  fault.id(),
                  fault.part(),
                  badge(scenario.outcome()),
                  chosen.filter(scenario::equals).isPresent()));
    }
    return new WhatIfPanel(
        nodes.entrySet().stream()
            .map(node -> new OfNode(node.getKey().text(), node.getValue()))
            .toList(),
        chosen.stream().map(WhatIfPanel::chosen).toList());
  }

  private static Chosen chosen(Risks.Scenario scenario) {
    return new Chosen(
        scenario.fault().words(),
        scenario.consequences().stream()
            .map(
                effect ->
                    new Row(effect.subject(), badge(effect.outcome()), TextSpan.of(effect.text())))
            .toList());
  }

  private static Badge badge(Consequence.Outcome outcome) {
    return Badge.of(outcome.health(), outcome.words());
  }

  static SummaryPanel.Tile tile(Risks risks) {
    int count = risks.singlePoints().size();
    return new SummaryPanel.Tile(
        "what-if",
        "Single points of failure",
        String.valueOf(count),
        Badge.of(
            count == 0 ? Health.OK : Health.DEGRADED,
            "of " + Plural.of(risks.scenarios().size(), "failure") + " checked"));
  }
}
