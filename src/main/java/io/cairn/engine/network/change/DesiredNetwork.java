package io.cairn.engine.network.change;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Bond;
import io.cairn.graph.node.InstanceNic;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The declared state of one network on one node.
 *
 * @param nic its NIC, or its bond
 * @param bond set if Cairn creates {@code nic}
 * @param vlan the ID of its VLAN on {@code nic}
 * @param address the node's own address in it; empty if only its containers have one
 * @param peers the other nodes' addresses in it, and the gateway: the hosts that may be pinged
 * @param mtu of both {@link #device} and the bridge
 * @param nicMtu the largest MTU of all networks on {@code nic}
 */
public record DesiredNetwork(
    NetworkName network,
    InterfaceName nic,
    Optional<Bond> bond,
    Optional<Integer> vlan,
    Optional<InterfaceName> bridge,
    Optional<Subnet> address,
    Optional<IpAddress> gateway,
    List<IpAddress> peers,
    Optional<Integer> mtu,
    Optional<Integer> nicMtu) {
  public DesiredNetwork {
    peers = List.copyOf(peers);
  }

  /** The interface with the network's frames: the VLAN where there is one. */
  public InterfaceName device() {
    return vlan.map(id -> new InterfaceName(Network.vlanName(nic.text(), id))).orElse(nic);
  }

  /** The declared members of the bond; none without one. */
  public List<String> members() {
    return bond.stream().flatMap(one -> one.members().stream()).map(InterfaceName::text).toList();
  }

  /** Whether the network's address or route may be on that interface, before or after a change. */
  public boolean owns(String name) {
    return interfaces().contains(name) || (vlan.isEmpty() && members().contains(name));
  }

  /** The interface that carries the address: the bridge where there is one. */
  public InterfaceName carrier() {
    return bridge.orElseGet(this::device);
  }

  /** As in {@code br0 with 10.1.0.5/24 over eth0}. */
  public String shown() {
    return carrier()
        + address.map(a -> " with " + a).orElse(" without an address")
        + bridge.map(_ -> " over " + device()).orElse("")
        + bond.map(
                one ->
                    " (%s bond of %s)".formatted(one.mode().word(), String.join(", ", members())))
            .orElse("")
        + mtu.map(bytes -> " and MTU " + bytes).orElse("");
  }

  /** The NIC, bond or VLAN, then its bridge. */
  public List<String> interfaces() {
    return Stream.concat(Stream.of(device()), bridge.stream()).map(InterfaceName::text).toList();
  }

  /** Shell tests that all hold if the network is configured. */
  public List<String> tests() {
    List<String> tests = new ArrayList<>();
    // a NIC that has failed completely is a warning, and must not prevent other changes
    for (String member : members()) {
      tests.add(
          "{ [ ! -e /sys/class/net/%2$s ] || [ -e /sys/class/net/%1$s/lower_%2$s ]; }"
              .formatted(nic, member));
    }
    bridge
        .map(InterfaceName::text)
        .ifPresent(
            name ->
                tests.add(
                    "[ \"$(basename \"$(readlink -f /sys/class/net/%s/master)\")\" = %s ]"
                        .formatted(device(), name)));
    address.ifPresent(
        own ->
            tests.add(
                "[ -n \"$(ip -oneline address show dev %s to %s)\" ]"
                    .formatted(carrier(), own.address())));
    gateway
        .filter(_ -> address.isPresent())
        .ifPresent(
            router ->
                tests.add(
                    "[ -n \"$(ip -%s route show default)\" ]"
                        .formatted(router.isIpv4() ? "4" : "6")));
    mtu.ifPresent(
        bytes ->
            interfaces()
                .forEach(
                    name ->
                        tests.add(
                            "[ \"$(cat /sys/class/net/%s/mtu)\" = %d ]".formatted(name, bytes))));
    return tests;
  }

  /** Whether any network is declared for that node. */
  public static boolean isAny(Cluster cluster, NodeName node) {
    return cluster.networks().values().stream()
        .anyMatch(
            network ->
                network.isOn(node)
                    && network.tunnel().isEmpty()
                    && (network.bridge().isPresent()
                        || network.addressOf(cluster.node(node)).isPresent()));
  }

  /**
   * The declared state of every network on that node; networks that require nothing are left out.
   */
  public static List<DesiredNetwork> of(Cluster cluster, NodeName node) {
    return cluster.networks().values().stream()
        .filter(network -> network.isOn(node) && network.tunnel().isEmpty())
        .map(network -> of(cluster, cluster.node(node), network))
        .filter(wanted -> wanted.address().isPresent() || wanted.bridge().isPresent())
        .toList();
  }

  /** The nodes that have an address in a network, in the order of the file. */
  private record Members(Map<NodeName, IpAddress> addresses) {
    static Members of(Cluster cluster, Network network) {
      return cluster.derived().of(Members.class, network, () -> in(network, cluster));
    }

    private static Members in(Network network, Cluster cluster) {
      Map<NodeName, IpAddress> addresses = new LinkedHashMap<>();
      for (Node node : cluster.nodes().values()) {
        network.addressOf(node).ifPresent(address -> addresses.put(node.name(), address));
      }
      return new Members(addresses);
    }
  }

  private static DesiredNetwork of(Cluster cluster, Node node, Network network) {
    List<IpAddress> peers =
        Stream.concat(
                Members.of(cluster, network).addresses().entrySet().stream()
                    .filter(other -> !other.getKey().equals(node.name()))
                    .map(Map.Entry::getValue),
                network.gateway().stream())
            .toList();
    return new DesiredNetwork(
        network.name(),
        network.deviceOn(node.name()),
        network.bondOn(node.name()),
        network.vlan(),
        network.bridge(),
        network.addressOf(node).map(own -> new Subnet(own, network.subnet().prefix())),
        network.gateway(),
        peers,
        // no DHCP server tells the instance that an overlay network's MTU is below 1500
        network
            .mtu()
            .or(
                () ->
                    node.machine()
                        .flatMap(instance -> instance.nicIn(network.subnet()))
                        .map(InstanceNic::mtu)),
        cluster.networks().values().stream()
            .filter(other -> other.isOn(node.name()))
            .filter(other -> other.deviceOn(node.name()).equals(network.deviceOn(node.name())))
            .flatMap(other -> other.mtu().stream())
            .max(Integer::compare));
  }
}
