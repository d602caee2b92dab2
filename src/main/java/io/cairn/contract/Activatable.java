package io.cairn.contract;

import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** An engine whose layers are started and stopped when a stack changes its node. */
public interface Activatable extends LayerEngine {
  /** Promotes, mounts or starts an existing layer; the layers below are active already. */
  List<Step> start(Layer layer, NodeName node, Context context);

  /** Stops, unmounts or demotes the layer; the layers above are stopped already. */
  List<Step> stop(Layer layer, NodeName node, Context context);

  /**
   * The reason why the layer must not be moved to that node, such as older data that it would serve
   * there.
   */
  default Optional<Finding> startObstacle(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }
}
