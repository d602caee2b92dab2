package io.cairn.contract;

import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** An engine whose layers must be quiesced while a snapshot is taken below them. */
public interface Quiescable extends LayerEngine {
  /** The hooks for the layer on its active node; empty where it has nothing to quiesce. */
  Optional<QuiesceHooks> quiesceHooks(Layer layer, NodeName node, Context context);
}
