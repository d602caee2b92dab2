package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The activations in a plan, for each node involved. A node runs one step at a time, so a step that
 * takes hours there comes after all of them. Activations that do not involve the node do not wait
 * for it.
 */
record PlannedActivations(Map<NodeName, Set<Condition>> byNode) {
  static Set<Condition> withPartOn(NodeName node, Context context) {
    return context
        .derived()
        .of(PlannedActivations.class, "", () -> of(context))
        .byNode()
        .getOrDefault(node, Set.of());
  }

  private static PlannedActivations of(Context context) {
    Map<NodeName, Set<Condition>> byNode = new HashMap<>();
    for (Layer layer : context.cluster().layers().values()) {
      List<NodeName> nodes = context.cluster().nodesOf(layer);
      for (NodeName active :
          context.cluster().mobility(layer).resource().map(context::activeOn).orElse(nodes)) {
        Condition condition = Condition.active(layer.name(), active);
        for (NodeName node : nodes) {
          byNode.computeIfAbsent(node, _ -> new LinkedHashSet<>()).add(condition);
        }
      }
    }
    return new PlannedActivations(byNode);
  }
}
