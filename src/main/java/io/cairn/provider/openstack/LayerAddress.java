package io.cairn.provider.openstack;

import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * An address of a layer, which moves with the layer between instances.
 *
 * @param hardwareAddress the MAC address, if the layer has its own, as a container or VM does
 * @param external whether it also gets a public address
 */
record LayerAddress(
    LayerName layer, IpAddress address, Optional<String> hardwareAddress, boolean external) {
  static Stream<LayerAddress> all(Cluster cluster) {
    return cluster.layers().values().stream().flatMap(layer -> of(layer, cluster));
  }

  private static Stream<LayerAddress> of(Layer layer, Cluster cluster) {
    return switch (layer) {
      case Vip own ->
          Stream.of(
              new LayerAddress(
                  own.name(), own.address().address(), Optional.empty(), own.external()));
      case Guest guest ->
          guest.nics().stream()
              .flatMap(
                  nic ->
                      nic.address().stream()
                          .map(
                              address ->
                                  new LayerAddress(
                                      guest.name(),
                                      address.address(),
                                      Optional.of(nic.mac(guest.name(), cluster)),
                                      false)));
      case Drbd stacked ->
          stacked.pair().stream()
              .map(
                  pair ->
                      new LayerAddress(stacked.name(), pair.address(), Optional.empty(), false));
      case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
          Stream.empty();
    };
  }

  /** Whether that allowed address pair covers this address. */
  boolean isIn(JsonNode pair) {
    return CloudFacts.text(pair, "ip_address").equals(address.toString())
        && hardwareAddress.map(CloudFacts.text(pair, "mac_address")::equals).orElse(true);
  }

  /** The value for a port's {@code --allowed-address} (openstack(1), port set). */
  String pair() {
    return "ip-address=" + address + hardwareAddress.map(mac -> ",mac-address=" + mac).orElse("");
  }
}
