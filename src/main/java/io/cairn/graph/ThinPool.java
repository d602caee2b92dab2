package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.AutoExtend;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * An LVM thin pool.
 *
 * @param on the physical volumes to allocate from; any if omitted
 * @param metadata the metadata size; derived from the size and the chunk if omitted
 * @param chunk the chunk size; derived from the size if omitted
 */
public record ThinPool(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    Optional<Below> on,
    VolumeSize size,
    Optional<Size> metadata,
    Optional<Size> chunk,
    AutoExtend autoExtend,
    Optional<LayerName> was)
    implements InVolumeGroup {
  public ThinPool {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return "thinpool";
  }

  @Override
  public Optional<Size> fixedSize() {
    return size.absolute();
  }
}
