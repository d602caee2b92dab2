package io.cairn.engine.network;

import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;

/**
 * One interface as {@code ip address show} reports it.
 *
 * @param index its number in the kernel
 * @param kind {@code bridge}, {@code vlan}, ...; empty for a real interface
 * @param master the bridge or bond whose port it is
 * @param lower its parent interface, as of a VLAN
 * @param hardwareAddress the MAC address
 * @param permanentAddress the MAC address of the hardware; a bond gives its members another
 * @param mtu in bytes
 * @param addresses those of global scope
 */
record Link(
    String name,
    int index,
    String kind,
    Optional<String> master,
    Optional<String> lower,
    State state,
    String hardwareAddress,
    String permanentAddress,
    int mtu,
    List<Subnet> addresses) {
  Link {
    addresses = List.copyOf(addresses);
  }

  /** The administrative state, regardless of the carrier. */
  enum State {
    UP,
    DOWN
  }

  boolean isBridge() {
    return kind.equals("bridge");
  }

  boolean isBond() {
    return kind.equals("bond");
  }

  /** Whether it is a bond or a VLAN, which the node's network configuration creates. */
  boolean isBondOrVlan() {
    return isBond() || kind.equals("vlan");
  }

  boolean has(IpAddress address) {
    return addresses.stream().anyMatch(own -> own.address().equals(address));
  }
}
