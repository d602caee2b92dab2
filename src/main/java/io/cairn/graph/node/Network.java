package io.cairn.graph.node;

import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.Collection;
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
 * @param vlan the ID of its VLAN on those NICs; empty if its frames are untagged
 * @param bonds the nodes on which its NIC is a bond that Cairn creates
 * @param tunnel set if Cairn creates its interface, over WireGuard
 */
public record Network(
    NetworkName name,
    Subnet subnet,
    InterfaceName device,
    Optional<InterfaceName> bridge,
    Optional<IpAddress> gateway,
    Optional<IpAddress> ping,
    Optional<Integer> mtu,
    Map<NodeName, InterfaceName> devices,
    Optional<Integer> vlan,
    Map<NodeName, Bond> bonds,
    Optional<Tunnel> tunnel) {
  public Network {
    bonds = Collections.unmodifiableMap(new TreeMap<>(bonds));
    devices = Collections.unmodifiableMap(new TreeMap<>(devices));
  }

  /** A network of all nodes whose ping target is its gateway, if it has one. */
  public Network(
      NetworkName name,
      Subnet subnet,
      InterfaceName device,
      Optional<InterfaceName> bridge,
      Optional<IpAddress> gateway) {
    this(
        name,
        subnet,
        device,
        bridge,
        gateway,
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        Optional.empty(),
        Map.of(),
        Optional.empty());
  }

  /** Whether that node has the network. */
  public boolean isOn(NodeName node) {
    return devices.isEmpty() || devices.containsKey(node);
  }

  /** Whether each of those nodes has the network. */
  public boolean isOnAll(Collection<NodeName> nodes) {
    return devices.isEmpty() || devices.keySet().containsAll(nodes);
  }

  /** The NIC or bond of a node that has the network. */
  public InterfaceName deviceOn(NodeName node) {
    if (!isOn(node)) {
      throw new IllegalArgumentException("This is a bug in Cairn: " + node + " is not in " + name);
    }
    return devices.getOrDefault(node, device);
  }

  /** The bond that Cairn creates as that node's {@link #deviceOn}. */
  public Optional<Bond> bondOn(NodeName node) {
    return Optional.ofNullable(bonds.get(node));
  }

  /** The interface with this network's frames on such a node: the VLAN, or else the NIC. */
  public InterfaceName linkOn(NodeName node) {
    InterfaceName nic = deviceOn(node);
    return vlan.map(id -> new InterfaceName(vlanName(nic.text(), id))).orElse(nic);
  }

  /** The name of a VLAN interface, as ifupdown requires it (interfaces(5), "VLAN interfaces"). */
  public static String vlanName(String nic, int id) {
    return nic + "." + id;
  }

  /** The interface that carries addresses on such a node: the bridge, or else {@link #linkOn}. */
  public InterfaceName carrierOn(NodeName node) {
    return bridge.orElseGet(() -> linkOn(node));
  }

  /** The node's address in the tunnel, or the first of its {@link Node#addresses} in the subnet. */
  public Optional<IpAddress> addressOf(Node node) {
    if (tunnel.isPresent()) {
      return tunnel.get().end(node.name()).map(Tunnel.End::address);
    }
    return node.addresses().stream()
        .filter(subnet::contains)
        .findFirst()
        .filter(_ -> isOn(node.name()));
  }
}
