package io.cairn.view.plan;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.view.format.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** The JSON view of whether a layer can be moved or failed over to another node. */
public final class FeasibilityJson {
  private FeasibilityJson() {}

  /**
   * A proposed move.
   *
   * @param base the resource that moves, with all layers over it
   * @param grounds the evidence that permits it; empty if none is needed
   */
  public record Way(LayerName base, NodeName to, List<String> grounds) {
    public Way {
      grounds = List.copyOf(grounds);
    }
  }

  /** Possible: {@code {"possible": true, "base", "to", "grounds", "plan"}}. */
  public static String possible(Cluster cluster, Way way, Plan plan) {
    ObjectNode json = start(cluster).put("possible", true);
    json.put("base", way.base().text()).put("to", way.to().text());
    json.set("grounds", Json.texts(way.grounds()));
    return Json.text(json.set("plan", PlanJson.node(plan, cluster)));
  }

  /** Already active there: {@code {"possible": true, "base", "to", "already": true}}. */
  public static String there(Cluster cluster, LayerName base, NodeName node) {
    ObjectNode json = start(cluster).put("possible", true).put("already", true);
    return Json.text(json.put("base", base.text()).put("to", node.text()));
  }

  /** Impossible: {@code {"possible": false, "why", "correction"}}. */
  public static String impossible(Cluster cluster, String why, String correction) {
    return Json.text(
        start(cluster).put("possible", false).put("why", why).put("correction", correction));
  }

  private static ObjectNode start(Cluster cluster) {
    return Json.object().put("cluster", cluster.name().text());
  }
}
