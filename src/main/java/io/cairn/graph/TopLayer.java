package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

/**
 * A workload at the top of a stack: a guest, a service or a floating IP. It provides no block
 * device.
 */
public sealed interface TopLayer extends Layer permits Timed, Vip, Export, GlusterLayer, Timer {
  /** Its identifying detail, as in {@code 10.1.0.20/24}; empty if the name is enough. */
  Optional<String> label();

  /** Further declared properties, as in {@code 2 processors}. */
  default List<String> properties() {
    return List.of();
  }

  /** The layer that has priority: this one is stopped on the node where that one is active. */
  default Optional<LayerName> yields() {
    return Optional.empty();
  }

  /** The readiness check; empty if the file declares none. */
  default Optional<Readiness> ready() {
    return Optional.empty();
  }
}
