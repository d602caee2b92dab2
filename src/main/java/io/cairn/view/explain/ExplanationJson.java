package io.cairn.view.explain;

import io.cairn.contract.LayerGuide.Use;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.DueTimes;
import io.cairn.view.diagram.Stacks;
import io.cairn.view.format.Json;
import io.cairn.view.status.Differences;
import io.cairn.view.status.LiveState;
import io.cairn.view.status.StatusJson;
import io.cairn.view.terminal.Glyphs;
import io.cairn.view.terminal.Prose;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON view of an explanation. Sizes are bytes; unknown values are omitted. */
public final class ExplanationJson {
  private ExplanationJson() {}

  /** The complete view. */
  public static String of(Explanation explanation) {
    Layer layer = explanation.layer();
    ObjectNode json = Json.object().put("cluster", explanation.cluster().name().text());
    json.put("name", layer.name().text()).put("type", layer.type());
    json.put("title", explanation.purpose().title());
    json.put(
        "about", String.join(" ", Prose.wrap(explanation.purpose().about(), Integer.MAX_VALUE)));
    json.set("nodes", Json.array(explanation.nodes(), node -> node(explanation, node)));
    if (!explanation.values().isEmpty()) {
      explanation.values().forEach(json.putObject("values")::put);
    }
    if (!explanation.longForm().isEmpty()) {
      json.set("longForm", Json.texts(explanation.longForm()));
    }
    explanation.due().ifPresent(due -> json.set("schedule", schedule(due)));
    json.set("below", names(below(explanation)));
    json.set(
        "above",
        names(explanation.cluster().upFrom(layer).stream().filter(l -> !l.equals(layer)).toList()));
    json.set(
        "sizes",
        Json.array(
            explanation.sizes().entrySet(), entry -> sizes(entry.getKey(), entry.getValue())));
    json.set("commands", Json.array(explanation.commandsOfCairn(), ExplanationJson::use));
    json.set("commandsOnNode", Json.array(explanation.commandsOnNode(), ExplanationJson::use));
    json.set("does", Json.texts(explanation.purpose().does()));
    json.set("whenItFails", Json.texts(explanation.failures()));
    explanation.live().ifPresent(live -> differences(json, explanation, live));
    return Json.text(json);
  }

  private static JsonNode schedule(DueTimes due) {
    ObjectNode json = Json.object().put("assumedZone", due.zone().getId());
    json.set("events", Json.texts(due.schedule().events()));
    return json.set("next", Json.texts(due.times()));
  }

  private static List<Layer> below(Explanation explanation) {
    return explanation.cluster().downFrom(explanation.layer()).stream()
        .filter(layer -> !layer.equals(explanation.layer()))
        .toList();
  }

  private static JsonNode names(List<Layer> layers) {
    return Json.texts(layers.stream().map(Layer::name).toList());
  }

  private static JsonNode node(Explanation explanation, NodeName node) {
    Stacks stacks = explanation.stacks(Glyphs.ASCII);
    Layer layer = explanation.layer();
    ObjectNode json = Json.object().put("name", node.text());
    json.set(
        "over",
        Json.texts(
            explanation.cluster().allBelow(layer, node).stream()
                .map(Below.Backing::text)
                .toList()));
    json.put("active", stacks.isInUse(layer, node));
    stacks.size(layer, node).ifPresent(size -> json.put("size", size.bytes()));
    stacks.state(layer.name(), node).ifPresent(state -> json.set("state", StatusJson.state(state)));
    return json;
  }

  private static JsonNode sizes(List<String> sentences, List<NodeName> nodes) {
    ObjectNode json = Json.object();
    json.set("nodes", Json.texts(nodes));
    return json.set("sentences", Json.texts(sentences));
  }

  private static JsonNode use(Use use) {
    return Json.object().put("command", use.command()).put("does", use.does());
  }

  /** Absent if an error prevents planning. */
  private static void differences(ObjectNode json, Explanation explanation, LiveState live) {
    if (live.differences().known() == Differences.Knowledge.PLANNED) {
      json.set(
          "differences",
          Json.array(
              live.differences().of(explanation.layer().name()),
              step ->
                  Json.object()
                      .put("id", step.id())
                      .put("node", step.node().text())
                      .put("mark", step.mark().sign())
                      .put("intent", step.intent())
                      .put("why", step.why())));
    }
  }
}
