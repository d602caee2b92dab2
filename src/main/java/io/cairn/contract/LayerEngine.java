package io.cairn.contract;

import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** An engine that owns layers. Every method that takes a layer takes one of the engine's own. */
public interface LayerEngine extends Engine {
  /** Whether the layer belongs to this engine. */
  boolean owns(Layer layer);

  /** The packages and kernel modules that the layer needs on its nodes. */
  Requirements requirements(Layer layer, Cluster cluster);

  /** The layer's description for {@code explain}. */
  LayerGuide guide(Layer layer, Cluster cluster);

  /** The state of each of the engine's layers on every node, for {@code status}. */
  List<LayerState> states(Context context);

  /** The steps that stop the layer and remove it with its data; called from the top layer down. */
  List<Step> destroy(Layer layer, Context context);

  /** Undeclared objects that would be destroyed with the layer, in words for the operator. */
  default List<String> undeclaredIn(Layer layer, Context context) {
    return List.of();
  }

  /** The nodes on which the layer is or will be active; empty where the layer below decides. */
  default Optional<List<NodeName>> activeOn(Layer layer, Context context) {
    return Optional.empty();
  }
}
