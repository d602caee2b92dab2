package io.cairn.engine.disk;

import io.cairn.contract.Context;
import io.cairn.contract.ExistingEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Raid;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;

/** The engine for partitions with {@code existing: true}. */
public final class ExistingPartitions extends ExistingEngine {
  public ExistingPartitions() {
    super(ExistingDevice.Partition.class);
  }

  @Override
  public String name() {
    return "existing-partitions";
  }

  @Override
  protected LayerState state(ExistingLayer layer, NodeName node, NodeFacts facts, Context context) {
    DevicePath path = context.device(layer, node);
    return facts
        .blocks()
        .at(path)
        .map(device -> present(layer, node, device))
        .orElseGet(() -> failed(layer, node, "no " + path, notFound(layer, node, context)));
  }

  /** An error only if a layer needs the partition; an array may be running degraded without it. */
  private static Finding notFound(ExistingLayer layer, NodeName node, Context context) {
    boolean isNeeded =
        Neighbors.in(context.cluster()).consumers(layer, node).stream()
            .anyMatch(upper -> !isArray(upper));
    return (isNeeded
            ? Finding.error(Code.DISK_EXISTING_NOT_FOUND)
            : Finding.warning(Code.DISK_EXISTING_NOT_FOUND))
        .at(Location.on(node, layer.name()))
        .saw("no such device", context.device(layer, node).text())
        .because(
            "Cairn does not create a partition that has 'existing: true'.",
            "Compare 'over' and 'number' with the partitions of "
                + node
                + ":\n  ls -l /dev/disk/by-id/");
  }

  private static boolean isArray(Layer layer) {
    return layer instanceof Raid || layer instanceof ExistingLayer(_, _, _, ExistingDevice.Array _);
  }
}
