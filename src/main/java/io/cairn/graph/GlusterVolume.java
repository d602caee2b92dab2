package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * A GlusterFS volume whose bricks are file systems of several nodes.
 *
 * @param volume its name in GlusterFS
 * @param replica the replica count
 * @param isArbitrated whether the last brick of each replica set is an arbiter
 * @param isEncrypted whether servers and clients use TLS
 * @param clients the nodes that mount it
 * @param network the storage network, in which the servers reach each other
 */
public record GlusterVolume(
    LayerName name,
    Below over,
    LayerName volume,
    int replica,
    boolean isArbitrated,
    boolean isEncrypted,
    List<NodeName> clients,
    Optional<NetworkName> network)
    implements GlusterLayer {
  public GlusterVolume {
    clients = List.copyOf(clients);
  }

  @Override
  public Optional<String> label() {
    return Optional.of("replica " + replica);
  }

  @Override
  public String type() {
    return "gluster";
  }
}
