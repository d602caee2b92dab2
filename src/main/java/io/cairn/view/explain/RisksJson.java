package io.cairn.view.explain;

import io.cairn.graph.Layer;
import io.cairn.view.format.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON view of the risks. */
public final class RisksJson {
  private RisksJson() {}

  public static String of(Risks risks) {
    ObjectNode json =
        Json.object().put("cluster", risks.cluster().text()).put("live", risks.isLive());
    json.set("failures", Json.array(risks.scenarios(), RisksJson::scenario));
    return Json.text(json);
  }

  private static JsonNode scenario(Risks.Scenario scenario) {
    return Json.object()
        .put("id", scenario.fault().id())
        .put("node", scenario.fault().node().text())
        .put("outcome", Json.word(scenario.outcome()))
        .put("singlePoint", scenario.outcome().isOutage())
        .set("effects", Json.array(scenario.consequences(), RisksJson::consequence));
  }

  private static JsonNode consequence(Consequence consequence) {
    return Json.object()
        .put("outcome", Json.word(consequence.outcome()))
        .put("text", consequence.text())
        .set("layers", Json.texts(consequence.layers().stream().map(Layer::name).toList()));
  }
}
