package io.cairn.graph;

import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.Optional;

/**
 * A network that nodes share.
 *
 * @param subnet the network address and prefix length
 * @param device the NIC of every node in it
 * @param bridge the bridge on that NIC, for containers and VMs
 * @param gateway the default gateway of nodes and containers in it
 * @param ping the address that a node pings to monitor connectivity; the gateway by default
 */
public record Network(
    NetworkName name,
    Subnet subnet,
    InterfaceName device,
    Optional<InterfaceName> bridge,
    Optional<IpAddress> gateway,
    Optional<IpAddress> ping) {
  /** A network whose ping target is its gateway, if it has one. */
  public Network(
      NetworkName name,
      Subnet subnet,
      InterfaceName device,
      Optional<InterfaceName> bridge,
      Optional<IpAddress> gateway) {
    this(name, subnet, device, bridge, gateway, Optional.empty());
  }

  /**
   * The node's own address in this network: its SSH address or its replication address, whichever
   * is in it.
   */
  public Optional<IpAddress> addressOf(Node node) {
    return node.address()
        .filter(subnet::contains)
        .or(() -> node.ssh().address().filter(subnet::contains));
  }
}
