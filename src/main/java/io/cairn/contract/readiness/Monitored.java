package io.cairn.contract.readiness;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** An engine that can tell more about the health of its layers than the state of their units. */
public interface Monitored {
  /**
   * That node's check for a layer that this engine owns; empty if its unit's state is sufficient.
   */
  Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster);

  /** Whether the layer can start on that node only after the node has been rebooted. */
  default boolean awaitsReboot(Layer layer, NodeName node, Context context) {
    return false;
  }

  /** Shell whose output differs between two nodes if one could not replace the other. */
  default Optional<String> fingerprint(Layer layer, Cluster cluster) {
    return Optional.empty();
  }
}
