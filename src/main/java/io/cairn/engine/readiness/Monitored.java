package io.cairn.engine.readiness;

import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import java.util.Optional;

/** An engine that can tell more about the health of its layers than the state of their units. */
public interface Monitored {
  /** The check for a layer that this engine owns; empty if its unit's state is sufficient. */
  Optional<HealthCheck> healthCheck(Layer layer, Cluster cluster);
}
