package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.RaidLevel;
import java.util.List;

/** An array of several devices (md). */
public record Raid(LayerName name, Below over, List<NodeName> declaredNodes, RaidLevel level)
    implements Layer {
  public Raid {
    declaredNodes = List.copyOf(declaredNodes);
  }

  @Override
  public String type() {
    return level.word();
  }
}
