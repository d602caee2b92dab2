package io.cairn.view.status;

import io.cairn.contract.LayerState;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Observed.NodeSurvey;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.view.FindingJson;
import io.cairn.view.format.Json;
import java.time.Instant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON view of a cluster's state. Sizes are bytes, durations seconds; unknown values are
 * omitted.
 */
public final class StatusJson {
  private StatusJson() {}

  /** The complete view. */
  public static String of(Status status) {
    return Json.text(fill(Json.object(), status));
  }

  /** The view on one line, with the time of the survey (UTC, ISO 8601). */
  public static String line(Status status, Instant seen) {
    return Json.line(fill(Json.object().put("time", seen.toString()), status));
  }

  private static ObjectNode fill(ObjectNode json, Status status) {
    Verdict verdict = Verdict.of(status);
    json.put("cluster", status.cluster().name().text());
    json.put("health", Json.word(verdict.health())).put("verdict", verdict.text());
    json.set("nodes", Json.array(status.nodes(), node -> node(status, node)));
    json.set("layers", Json.array(status.shownLayers(), layer -> layer(status, layer)));
    return json.set("findings", FindingJson.array(status.findings()));
  }

  private static JsonNode node(Status status, NodeName name) {
    ObjectNode json = Json.object().put("name", name.text());
    json.put("reachable", status.answered(name)).put("slow", status.isSlow(name));
    switch (status.observed().nodes().get(name)) {
      case NodeSurvey.Answered(var facts) -> {
        json.put("system", facts.system().system())
            .put("kernel", facts.system().kernel())
            .put("memory", facts.system().memoryBytes())
            .put("bootId", facts.system().bootId())
            .put("clockAhead", facts.system().ahead().toMillis() / 1000.0);
        facts.atWork().ifPresent(who -> json.put("atWork", who));
        if (!facts.unanswered().isEmpty()) {
          facts.unanswered().forEach(json.putObject("unanswered")::put);
        }
      }
      case NodeSurvey.Unreachable(var why, _) -> json.put("why", why);
      case null -> json.put("why", "was not probed");
    }
    json.set(
        "aspects",
        Json.array(
            status.aspects().stream().filter(aspect -> aspect.node().equals(name)).toList(),
            StatusJson::aspect));
    return json;
  }

  private static JsonNode aspect(NodeState aspect) {
    ObjectNode json = Json.object().put("aspect", aspect.aspect());
    json.put("health", Json.word(aspect.health())).put("detail", aspect.detail());
    return json.set("findings", FindingJson.array(aspect.findings()));
  }

  private static JsonNode layer(Status status, Layer layer) {
    ObjectNode json = Json.object().put("name", layer.name().text()).put("type", layer.type());
    json.set("over", Json.texts(layer.over().parts().stream().map(Below.Backing::text).toList()));
    json.set(
        "states",
        Json.array(
            status.nodesOf(layer).stream()
                .flatMap(node -> status.state(layer.name(), node).stream())
                .toList(),
            StatusJson::state));
    return json;
  }

  public static JsonNode state(LayerState state) {
    ObjectNode json = Json.object().put("node", state.node().text());
    json.put("health", Json.word(state.health()));
    json.put("role", state.role()).put("detail", state.detail());
    state
        .fill()
        .ifPresent(
            fill -> {
              ObjectNode full = json.putObject("fill").put("used", fill.used().bytes());
              full.put("total", fill.total().bytes()).put("percent", fill.percent());
              fill.pace()
                  .ifPresent(
                      pace ->
                          full.putObject("pace")
                              .put("what", pace.what())
                              .put("secondsLeft", pace.left().toSeconds())
                              .put("measuredOver", pace.measured().toSeconds()));
            });
    state.sync().ifPresent(sync -> json.set("sync", sync(sync)));
    state.lag().ifPresent(lag -> json.set("lag", lag(lag)));
    return json.set("findings", FindingJson.array(state.findings()));
  }

  private static JsonNode lag(LayerState.Lag lag) {
    ObjectNode json =
        Json.object().put("peer", lag.peer().text()).put("replicating", lag.isReplicating());
    lag.size().ifPresent(size -> json.put("bytes", size.bytes()));
    lag.age().ifPresent(age -> json.put("seconds", age.toSeconds()));
    return json;
  }

  private static JsonNode sync(LayerState.Sync sync) {
    ObjectNode json = Json.object().put("what", sync.what()).put("percent", sync.percent());
    sync.rate().ifPresent(rate -> json.put("bytesPerSecond", rate.bytes()));
    sync.left().ifPresent(left -> json.put("secondsLeft", left.toSeconds()));
    return json;
  }
}
