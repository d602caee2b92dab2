package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/** The volume sizes and size findings, for the commands that resize. */
public final class VolumeSizes {

  private VolumeSizes() {}

  /**
   * The actual size of the volume or pool, the largest among its nodes; empty if no node reports
   * it.
   */
  public static Optional<Size> there(Layer layer, Context context) {
    LayerName group = VgLayers.of(layer, context.cluster()).name();
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> context.facts(node).stream())
        .flatMap(facts -> LvmFacts.of(facts).volume(group, layer.name().text()).stream())
        .map(Lv::size)
        .max(Size::compareTo);
  }
}
