package io.cairn.contract;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.step.Guard;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/** An engine whose layers are block devices. */
public interface BlockProvider extends LayerEngine {
  /** The layer's block device on that node, existing or planned; empty for a VG or a thin pool. */
  Optional<DevicePath> device(Layer layer, NodeName node, Context context);

  /** The size of the device, as it is or will be created; empty where that is not known yet. */
  default Optional<Size> size(Layer layer, NodeName node, Context context) {
    return device(layer, node, context)
        .flatMap(path -> context.facts(node).flatMap(facts -> facts.blocks().at(path)))
        .map(BlockDevices.Device::size);
  }

  /** The size of the device once the layer and all layers below have their declared size. */
  default Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    return size(layer, node, context);
  }

  /**
   * The free space of a volume group once all its declared volumes exist; empty for other layers,
   * and where the space is unknown or too small.
   */
  default Optional<Size> unallocated(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }

  /**
   * Present while the layer is declared between two existing layers and not yet inserted on that
   * node.
   */
  default Optional<PendingInsertion> pendingInsertion(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }

  /** Whether the plan renames the device on that node (decision 0019). */
  default boolean isRenamed(Layer layer, NodeName node, Context context) {
    return false;
  }

  /**
   * A guard that the new, still unused device reads as zeros after its first MiB, which other
   * guards cover; empty where only reading the whole device would prove that.
   */
  default Optional<Guard> readsAsZeros(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }

  /** The time of the device's pre-resync snapshot, as the node reports it; empty without one. */
  default Optional<String> resyncSnapshotTime(Layer layer, NodeName node, Context context) {
    return Optional.empty();
  }
}
