package io.cairn.graph;

import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A network that nodes share.
 *
 * @param subnet the network address and prefix length
 * @param device the NIC of the first node that has the network; see {@link #deviceOn}
 * @param bridge the bridge on that NIC, for containers and VMs
 * @param gateway the default gateway of nodes and containers in it
 * @param ping the address that a node pings to monitor connectivity; the gateway by default
 * @param mtu the MTU of its NICs and bridges, in bytes; left alone if omitted
 * @param devices the nodes that have the network, each with its NIC; empty if all nodes have it, on
 *     {@code device}
 */
public record Network(
    NetworkName name,
    Subnet subnet,
    InterfaceName device,
    Optional<InterfaceName> bridge,
    Optional<IpAddress> gateway,
    Optional<IpAddress> ping,
    Optional<Integer> mtu,
    Map<NodeName, InterfaceName> devices) {
  public Network {
    devices = Collections.unmodifiableMap(new TreeMap<>(devices));
  }

  /** A network of all nodes whose ping target is its gateway, if it has one. */
  public Network(
      NetworkName name,
      Subnet subnet,
      InterfaceName device,
      Optional<InterfaceName> bridge,
      Optional<IpAddress> gateway) {
    this(name, subnet, device, bridge, gateway, Optional.empty(), Optional.empty(), Map.of());
  }

  /** Whether that node has the network. */
  public boolean isOn(NodeName node) {
    return devices.isEmpty() || devices.containsKey(node);
  }

  /** The NIC of a node that has the network. */
  public InterfaceName deviceOn(NodeName node) {
    if (!isOn(node)) {
      throw new IllegalArgumentException("This is a bug in Cairn: " + node + " is not in " + name);
    }
    return devices.getOrDefault(node, device);
  }

  /** The interface that carries addresses on such a node: the bridge, or else the NIC. */
  public InterfaceName carrierOn(NodeName node) {
    return bridge.orElseGet(() -> deviceOn(node));
  }

  /**
   * The node's own address in this network: its SSH address or its replication address, whichever
   * is in it.
   */
  public Optional<IpAddress> addressOf(Node node) {
    return node.address()
        .filter(subnet::contains)
        .or(() -> node.ssh().address().filter(subnet::contains))
        .filter(_ -> isOn(node.name()));
  }
}
