package io.cairn.engine.lvm;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.engine.ExistingEngine;
import io.cairn.engine.LayerState;
import io.cairn.engine.fact.NodeFacts;
import io.cairn.graph.ExistingDevice;
import io.cairn.graph.Layer;
import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;

/** The engine for logical volumes with {@code existing: true}. Their group has the probes. */
public final class ExistingVolumes extends ExistingEngine {
  public ExistingVolumes() {
    super(ExistingDevice.Volume.class);
  }

  @Override
  public String name() {
    return "existing-volumes";
  }

  @Override
  protected LayerState state(
      Layer.Existing layer, NodeName node, NodeFacts facts, Context context) {
    LayerName group = new LayerName(context.cluster().below(layer, node).text());
    return facts
        .blocks()
        .at(context.device(layer, node))
        .map(device -> present(layer, node, device))
        .orElseGet(
            () -> failed(layer, node, "not active in " + group, unavailable(layer, group, node)));
  }

  private static Finding unavailable(Layer.Existing layer, LayerName group, NodeName node) {
    return Finding.error(Code.LVM_EXISTING_LV_UNAVAILABLE)
        .at(Location.on(node, group, layer.name()))
        .saw("no such device", "an active logical volume")
        .because(
            "Cairn does not create or activate a logical volume that has 'existing: true'.",
            "Give the layer the name of the logical volume, or activate that volume. On "
                + node
                + ":\n  lvs "
                + group);
  }
}
