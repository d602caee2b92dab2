package io.cairn.contract;

import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * An engine that takes over a running cluster which Cairn did not build. The other engines plan as
 * usual, but accept the existing objects ({@link Context#isAdopting}).
 */
public interface HandOver extends Engine {
  /** Whether the file asks for a hand-over, and that has not ended. */
  boolean isPending(Context context);

  /** The context in which the other engines plan while the hand-over is pending. */
  default Context planning(Context seen) {
    return seen.adopting();
  }

  /**
   * Whether the pending hand-over checks and converts that layer itself on that node. The layer's
   * engine then plans no step that touches its data there.
   */
  default boolean converts(Layer layer, NodeName node, Context context) {
    return false;
  }

  /** The errors about steps of the other engines that must not be part of a hand-over. */
  List<Finding> objections(List<Step> steps, Context context);

  /** The error for steps that are not those of the hand-over, while that is pending. */
  Optional<Finding> obstacle(List<Step> steps, Context context);

  /** The other engines' steps, ordered among those of the hand-over. */
  List<Step> around(List<Step> steps, Context context);
}
