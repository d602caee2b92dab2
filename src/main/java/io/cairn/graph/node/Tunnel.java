package io.cairn.graph.node;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The WireGuard mesh that carries a network (decision 0039).
 *
 * @param port the UDP port of every node
 * @param ends the nodes of the network
 */
public record Tunnel(int port, Map<NodeName, End> ends) {
  /** The package with wg(8). */
  public static final String PACKAGE = "wireguard-tools";

  public Tunnel {
    ends = Collections.unmodifiableMap(new TreeMap<>(ends));
  }

  /**
   * The addresses of one node.
   *
   * @param address inside the tunnel; IPv4
   * @param endpoint outside it, as the other nodes reach it
   */
  public record End(IpAddress address, IpAddress endpoint) {}

  /** The addresses of that node, if it has the network. */
  public Optional<End> end(NodeName node) {
    return Optional.ofNullable(ends.get(node));
  }
}
