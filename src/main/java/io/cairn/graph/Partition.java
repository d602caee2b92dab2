package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * A GPT partition of a disk, labelled with the layer's name.
 *
 * @param size its size; all free space if omitted
 */
public record Partition(
    LayerName name, Below over, List<NodeName> declaredNodes, Optional<Size> size)
    implements Layer {
  public Partition {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return "partition";
  }

  @Override
  public Optional<Size> fixedSize() {
    return size;
  }
}
