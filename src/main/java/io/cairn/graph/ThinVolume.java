package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/**
 * A thin volume, which allocates from its pool as it is written.
 *
 * @param size its virtual size
 */
public record ThinVolume(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    Size size,
    List<SnapshotSchedule> snapshots,
    Optional<LayerName> was)
    implements Volume {
  public ThinVolume {
    declaredNodes = List.copyOf(declaredNodes);
    snapshots = List.copyOf(snapshots);
  }

  @Override
  public String type() {
    return "thin";
  }

  @Override
  public Optional<Size> fixedSize() {
    return Optional.of(size);
  }
}
