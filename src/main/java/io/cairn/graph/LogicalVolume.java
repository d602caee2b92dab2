package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * A fully allocated (thick) logical volume.
 *
 * @param on the physical volumes to allocate from, named as in the group; any if omitted
 * @param cache its cache on a faster device
 */
public record LogicalVolume(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    Optional<Below> on,
    VolumeSize size,
    Optional<Cache> cache,
    Optional<LayerName> was)
    implements Volume {
  public LogicalVolume {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return "lv";
  }

  @Override
  public Optional<Size> fixedSize() {
    return size.absolute();
  }
}
