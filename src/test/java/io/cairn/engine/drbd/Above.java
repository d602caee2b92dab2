package io.cairn.engine.drbd;

import io.cairn.contract.BlockConsumer;
import io.cairn.contract.Context;
import io.cairn.contract.FakeLayerEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stands for the engines of what lies over DRBD: store1 keeps when it was written, on n1. */
public record Above() implements FakeLayerEngine, BlockConsumer {
  @Override
  public String name() {
    return "above";
  }

  @Override
  public boolean owns(Layer layer) {
    return !(layer instanceof Drbd);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return List.of();
  }

  @Override
  public List<Step> plan(Context context) {
    return List.of();
  }

  @Override
  public List<LayerState> states(Context context) {
    return List.of();
  }

  @Override
  public Shrinking shrinking(Layer layer, NodeName node, Size device, Context context) {
    return Shrinking.unsupported(layer);
  }

  @Override
  public Optional<Instant> lastWrite(Layer layer, NodeName node, Context context) {
    return layer.name().text().equals("store1") && node.text().equals("n1")
        ? Optional.of(Instant.parse("2026-11-20T14:11:12Z"))
        : Optional.empty();
  }
}
