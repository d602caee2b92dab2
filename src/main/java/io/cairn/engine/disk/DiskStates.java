package io.cairn.engine.disk;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Partition;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The status of a partition on each node. */
record DiskStates(Partition layer, Context context) {

  List<LayerState> all() {
    return context.cluster().nodesOf(layer).stream()
        .map(
            node ->
                context
                    .facts(node)
                    .map(facts -> on(node, facts))
                    .orElseGet(
                        () ->
                            state(
                                node,
                                Health.UNKNOWN,
                                Activity.UNKNOWN,
                                "the node does not answer",
                                List.of())))
        .toList();
  }

  private LayerState on(NodeName node, NodeFacts facts) {
    Optional<DiskView> view =
        DiskView.of(node, facts, context).stream()
            .filter(v -> v.declared().contains(layer))
            .findFirst();
    Optional<Device> partition = view.flatMap(v -> v.partition(layer));
    List<Finding> findings = view.map(v -> DiskRules.of(v, facts, context)).orElse(List.of());
    if (partition.isEmpty()) {
      return state(
          node,
          findings.isEmpty() ? Health.ABSENT : Health.FAILED,
          Activity.ABSENT,
          "no partition on " + context.deviceBelow(layer, node),
          findings);
    }
    return state(
        node,
        findings.isEmpty() ? Health.OK : Health.DEGRADED,
        Activity.inUse("present"),
        partition.get().path() + ", " + partition.get().size(),
        findings);
  }

  private LayerState state(
      NodeName node, Health health, Activity activity, String detail, List<Finding> findings) {
    return new LayerState(layer.name(), node, health, activity, detail, Optional.empty(), findings);
  }
}
