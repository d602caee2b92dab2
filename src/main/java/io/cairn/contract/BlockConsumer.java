package io.cairn.contract;

import io.cairn.contract.step.Command;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An engine whose layers take part when their backing device is resized, renamed or compared. */
public interface BlockConsumer extends LayerEngine {
  /** Whether the layer fits on a backing device of that size. */
  Shrinking shrinking(Layer layer, NodeName node, Size device, Context context);

  /** Commands that run in the same script, right before the backing device grows. */
  default List<Command> beforeBackingGrows(Layer layer, NodeName node, Context context) {
    return List.of();
  }

  /** Why the backing device cannot be renamed on that node now; empty where it can. */
  default Optional<String> backingRenameObstacle(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }

  /** Whether the plan stops the layer on that node and starts it again. */
  default boolean isPaused(Layer layer, NodeName node, Context context) {
    return false;
  }

  /**
   * The last write to that node's replica, for choosing a side after a split brain; empty where the
   * survey did not ask or the layer does not record it.
   */
  default Optional<Instant> lastWrite(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }
}
