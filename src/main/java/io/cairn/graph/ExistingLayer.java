package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.List;

/**
 * A partition, array or logical volume of the administrator's. It is a type of its own, so that no
 * planner of Cairn's partitions, arrays or volumes can get it (decision 0032).
 */
public record ExistingLayer(
    LayerName name, Below over, List<NodeName> declaredNodes, ExistingDevice kind)
    implements Layer {
  public ExistingLayer {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return kind.word();
  }

  @Override
  public boolean isExisting() {
    return true;
  }
}
