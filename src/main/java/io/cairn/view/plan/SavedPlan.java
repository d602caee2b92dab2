package io.cairn.view.plan;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.view.format.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An approved plan, saved to be applied later or elsewhere. Either exactly this plan runs, or
 * nothing.
 *
 * @param file the cluster file that it was made from, as it was named
 * @param digest SHA-256 of that file's text, in hexadecimal
 * @param revision the nodes' last revision at that time; earlier versions saved none
 * @param selection the selected part
 * @param steps the plan's steps by id, without their reasons, whose wording may depend on the
 *     survey
 */
public record SavedPlan(
    String file,
    String digest,
    Optional<String> revision,
    Selection selection,
    Map<String, JsonNode> steps) {
  private static final int FORMAT = 1;

  public SavedPlan {
    steps = new LinkedHashMap<>(steps);
  }

  /** The text to save. */
  public static String text(
      Planner.Result planned, Cluster cluster, String file, String digest, String revision) {
    ObjectNode json =
        Json.object()
            .put("format", FORMAT)
            .put("file", file)
            .put("digest", digest)
            .put("revision", revision);
    json.set("chosen", PlanJson.selection(planned.selection()));
    json.set("plan", PlanJson.node(planned.plan(), cluster));
    return Json.text(json);
  }

  /** Parses a saved plan; empty if the text is invalid or has another format version. */
  public static Optional<SavedPlan> read(String text) {
    try {
      JsonNode json = JSON.readTree(text);
      return json.path("format").asInt(0) == FORMAT
          ? Optional.of(
              new SavedPlan(
                  json.path("file").asString(""),
                  json.path("digest").asString(""),
                  Optional.ofNullable(json.path("revision").stringValue(null)),
                  selection(json.path("chosen")),
                  steps(json.path("plan"))))
          : Optional.empty();
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }

  private static Selection selection(JsonNode chosen) {
    Set<NodeName> nodes = new LinkedHashSet<>();
    chosen.path("nodes").forEach(name -> nodes.add(new NodeName(name.asString(""))));
    Set<LayerName> layers = new LinkedHashSet<>();
    chosen.path("layers").forEach(name -> layers.add(new LayerName(name.asString(""))));
    return new Selection(nodes, layers);
  }

  private static Map<String, JsonNode> steps(JsonNode plan) {
    Map<String, JsonNode> steps = new LinkedHashMap<>();
    for (JsonNode step : plan.path("steps")) {
      JsonNode copy = step.deepCopy();
      ((ObjectNode) copy).remove("why");
      steps.put(step.path("id").asString(""), copy);
    }
    return steps;
  }

  /** The differences between a current plan and the approved one, one per line. */
  public List<String> differences(Plan now, Cluster cluster) {
    Map<String, JsonNode> current = steps(PlanJson.node(now, cluster));
    List<String> lines = new ArrayList<>();
    steps.forEach(
        (id, step) -> {
          JsonNode other = current.get(id);
          if (other == null) {
            lines.add("approved, but not needed any more: " + id);
          } else if (!other.equals(step)) {
            lines.add("not as approved: " + id);
          }
        });
    current.keySet().stream()
        .filter(id -> !steps.containsKey(id))
        .forEach(id -> lines.add("needed now, but not approved: " + id));
    return lines;
  }
}
