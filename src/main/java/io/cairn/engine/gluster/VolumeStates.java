package io.cairn.engine.gluster;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The state of each brick, for {@code status}. */
record VolumeStates(GlusterVolume layer, Context context) {
  List<LayerState> all() {
    return context.cluster().nodesOf(layer).stream().map(this::on).toList();
  }

  private LayerState on(NodeName node) {
    Optional<VolumeFacts> found = context.facts(node).map(facts -> VolumeFacts.of(layer, facts));
    if (found.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer");
    }
    VolumeFacts seen = found.get();
    if (!seen.isMade()) {
      return state(
          node,
          Health.ABSENT,
          Activity.ABSENT,
          seen.isUp() ? "no such volume" : "glusterd does not run");
    }
    if (!seen.isBrickUp()) {
      return state(node, Health.FAILED, Activity.idle("stopped"), "its brick does not run");
    }
    return seen.pending() > 0
        ? state(
            node,
            Health.BUSY,
            Activity.inUse("serving"),
            "another brick lacks " + seen.pending() + " of its files and directories")
        : state(
            node,
            Health.OK,
            Activity.inUse("serving"),
            new Bricks(layer, context.cluster()).directory());
  }

  private LayerState state(NodeName node, Health health, Activity activity, String detail) {
    return new LayerState(
        layer.name(), node, health, activity, detail, Optional.empty(), List.of());
  }
}
