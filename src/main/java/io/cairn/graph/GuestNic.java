package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import java.util.Optional;

/**
 * A NIC of a container or VM.
 *
 * @param network the network whose bridge it connects to
 * @param address with its prefix length; empty for DHCP
 * @param isFirst whether it is the NIC of the layer's own {@code network}, with the default route
 */
public record GuestNic(
    NetworkName network, Optional<Subnet> address, Optional<String> declaredMac, boolean isFirst) {
  /** A further NIC's MAC address follows from its network, so reordering the list keeps it. */
  public String mac(LayerName guest, Cluster cluster) {
    return declaredMac.orElseGet(
        () -> MacAddress.of(isFirst ? guest.text() : guest + "/" + network, cluster));
  }
}
