package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.NearPair;
import java.util.List;
import java.util.Optional;

/**
 * A replicated block device (a DRBD resource with one volume).
 *
 * @param prefer the preferred primary
 * @param source the initial sync source if the disks are not provably blank
 * @param network the replication network; if omitted, the one that contains the nodes' {@code
 *     address}
 * @param pair the two nodes that form one end of a stacked resource; empty otherwise
 * @param metadata the device of external metadata; empty for internal metadata
 */
public record Drbd(
    LayerName name,
    Below over,
    List<NodeName> declaredNodes,
    Optional<NodeName> prefer,
    Optional<NodeName> source,
    Optional<NetworkName> network,
    DrbdOptions options,
    Optional<NearPair> pair,
    Optional<Below> metadata)
    implements Layer {
  public Drbd {
    declaredNodes = List.copyOf(declaredNodes);
  }

  /** A resource with internal metadata. */
  public Drbd(
      LayerName name,
      Below over,
      List<NodeName> declaredNodes,
      Optional<NodeName> prefer,
      Optional<NodeName> source,
      Optional<NetworkName> network,
      DrbdOptions options,
      Optional<NearPair> pair) {
    this(name, over, declaredNodes, prefer, source, network, options, pair, Optional.empty());
  }

  @Override
  public Below beside() {
    return metadata.orElseGet(Below.Undeclared::new);
  }

  /** Whether the resource is dual-primary. */
  public boolean isShared() {
    return options.use() == DrbdOptions.Use.BOTH_NODES;
  }

  @Override
  public String type() {
    return "drbd";
  }
}
