package io.cairn.engine.network;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.engine.network.change.Link;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * An address with its NIC, from which a network of the cluster file is proposed.
 *
 * @param name the NIC's name as the file has it; for an address on a bridge, that of the bridge's
 *     port
 * @param address with its prefix length
 * @param speed in Mb/s, if the NIC reports it
 * @param gateway set if the default route uses this NIC
 */
public record NicAddress(
    String name, Subnet address, Optional<Integer> speed, Optional<IpAddress> gateway) {
  /** The probes that {@link #of(NodeFacts)} needs at least; they read no configuration file. */
  public static final List<Probe> PROBES =
      List.of(NetworkProbes.ADDRESSES, NetworkProbes.DEFAULT_ROUTES);

  /** The addresses of a node in the kernel's order; none if they could not be determined. */
  public static List<NicAddress> of(NodeFacts node) {
    return FactsReader.read(node).found().map(NicAddress::of).orElse(List.of());
  }

  private static List<NicAddress> of(NetworkFacts facts) {
    return facts.links().stream()
        .flatMap(
            link ->
                port(link, facts).stream()
                    .flatMap(
                        port -> link.addresses().stream().map(own -> of(link, port, own, facts))))
        .filter(nic -> !nic.address().address().value().isLinkLocalAddress())
        .toList();
  }

  private static NicAddress of(Link link, Link port, Subnet address, NetworkFacts facts) {
    return new NicAddress(
        port.name(),
        address,
        Optional.ofNullable(facts.speeds().get(port.name())),
        facts
            .route(address.address())
            .filter(route -> route.device().equals(link.name()))
            .map(NetworkFacts.Route::gateway));
  }

  /** The NIC, bond or VLAN. A bridge without one only serves the containers or VMs of that node. */
  private static Optional<Link> port(Link link, NetworkFacts facts) {
    return link.isBridge()
        ? facts.ports(link.name()).stream()
            .filter(port -> port.kind().isEmpty() || port.isBondOrVlan())
            .findFirst()
        : Optional.of(link).filter(own -> !own.kind().equals("veth"));
  }
}
