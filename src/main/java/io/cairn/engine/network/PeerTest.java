package io.cairn.engine.network;

import io.cairn.contract.step.Guard;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.Link;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The test, before a change is confirmed, that the switches carry a network's frames. A switch
 * without jumbo frames passes a small ping, and stalls replication; a VLAN or LACP may be missing
 * on a port.
 */
record PeerTest(List<NodeVerdict> verdicts) {
  // a try takes up to 3 seconds, and the spanning tree protocol blocks a new port for 30
  private static final int TRIES = 15;

  /** The packet size without a declared MTU, in bytes, unless the NIC has a smaller one. */
  private static final int ETHERNET = 1500;

  /**
   * The guard; empty if there is nothing to test, or no other node has the network as declared.
   *
   * @param changed the nodes whose changes are confirmed before this guard runs
   */
  Optional<Guard> guard(NodeName node, DesiredNetwork wanted, List<NodeName> changed) {
    boolean needsSwitch =
        wanted.mtu().isPresent() || wanted.vlan().isPresent() || wanted.bond().isPresent();
    if (wanted.address().isEmpty() || !needsSwitch) {
      return Optional.empty();
    }
    List<IpAddress> peers =
        verdicts.stream()
            .filter(other -> !other.node().equals(node))
            .flatMap(other -> ready(other, wanted.network(), changed).stream())
            .toList();
    return peers.isEmpty()
        ? Optional.empty()
        : Optional.of(guard(peers, wanted.mtu().orElseGet(() -> inherited(wanted.network()))));
  }

  /** A VLAN has the MTU of its NIC, which a provider's VLAN may not carry. */
  private int inherited(NetworkName network) {
    return verdicts.stream()
        .flatMap(
            node ->
                node.wanted().stream()
                    .filter(one -> one.network().equals(network))
                    .flatMap(
                        one ->
                            Stream.concat(Stream.of(one.nic().text()), one.interfaces().stream())
                                .flatMap(name -> node.decider(one).facts().link(name).stream())))
        .filter(Link::exists)
        .mapToInt(Link::mtu)
        .reduce(ETHERNET, Math::min);
  }

  private static Optional<IpAddress> ready(
      NodeVerdict other, NetworkName network, List<NodeName> changed) {
    return other.wanted().stream()
        .filter(one -> one.network().equals(network))
        .filter(one -> changed.contains(other.node()) || other.decider(one).fits())
        .flatMap(one -> one.address().stream())
        .map(Subnet::address)
        .findFirst();
  }

  // ping(8) adds 8 bytes of ICMP header to the size, and -M do forbids fragments
  private static Guard guard(List<IpAddress> peers, int mtu) {
    String all = peers.stream().map(IpAddress::toString).collect(Collectors.joining(" "));
    return Guard.that(
        "packets of %d bytes reach %s".formatted(mtu, all),
        """
        set -- %s
        for peer; do
          tries=0
          until ping -q -c 1 -W 2 -M 'do' -s %d "$peer" > /dev/null 2>&1; do
            tries=$((tries + 1))
            [ "$tries" -lt %d ] || { echo "$peer does not answer: check the cables, and the MTU, VLANs and LACP of the switch ports"; exit 1; }
            sleep 1
          done
        done"""
            .formatted(all, mtu - 8 - (peers.getFirst().isIpv4() ? 20 : 40), TRIES));
  }
}
