package io.cairn.contract;

import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import java.util.List;

/** The base of a test's stand-in for an engine: no packages, no description, nothing to destroy. */
public interface FakeLayerEngine extends LayerEngine {
  @Override
  default Requirements requirements(Layer layer, Cluster cluster) {
    return Requirements.NOTHING;
  }

  @Override
  default LayerGuide guide(Layer layer, Cluster cluster) {
    throw new UnsupportedOperationException(name() + " describes no layer");
  }

  @Override
  default List<Step> destroy(Layer layer, Context context) {
    return List.of();
  }
}
