package io.cairn.view.drill;

import io.cairn.drill.DrillResult;
import io.cairn.graph.name.ClusterName;
import io.cairn.view.format.Json;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The JSON report of drills. */
public final class DrillJson {
  private DrillJson() {}

  /** All drills as one JSON object. */
  public static String of(ClusterName cluster, boolean isLab, List<DrillResult> drills) {
    ObjectNode all = Json.object().put("cluster", cluster.text()).put("lab", isLab);
    all.put("passed", drills.stream().allMatch(DrillResult::passed));
    all.set("drills", Json.array(drills, DrillJson::of));
    return Json.text(all);
  }

  private static JsonNode of(DrillResult drilled) {
    ObjectNode one =
        Json.object()
            .put("failure", drilled.drill().failure().id())
            .put("node", drilled.drill().node().text())
            .put("begun", drilled.begun().toString())
            .put("expected", drilled.drill().expected())
            .put("passed", drilled.passed());
    one.set("wrong", Json.texts(drilled.wrong()));
    one.set(
        "phases",
        Json.array(
            drilled.phases(),
            phase ->
                Json.object().put("what", phase.name()).put("seconds", seconds(phase.after()))));
    one.set(
        "clients",
        Json.array(
            drilled.clients(),
            client ->
                Json.object()
                    .put("layer", client.layer().text())
                    .put("secondsWithoutAnswer", seconds(client.silence()))
                    .put("acknowledged", client.acknowledged())
                    .put("lost", client.lost())));
    one.set(
        "services",
        Json.array(
            drilled.services(),
            service ->
                Json.object()
                    .put("layer", service.client().service().text())
                    .put("address", service.client().address().toString())
                    .put("from", service.client().from().text())
                    .put(
                        "secondsWithoutAnswer",
                        service.downtime().map(DrillJson::seconds).orElse(null))));
    one.put("secondsUntilHealthy", drilled.redundant().map(DrillJson::seconds).orElse(null));
    return one;
  }

  private static Double seconds(Duration duration) {
    return Math.round(duration.toMillis() / 100.0) / 10.0;
  }
}
