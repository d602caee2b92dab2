package io.cairn.graph;

import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.Subnet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A floating IP on each of its nodes.
 *
 * @param first that of every node that is not in {@code byNode}
 */
public record SiteAddresses(SiteAddress first, Map<NodeName, SiteAddress> byNode) {
  public SiteAddresses {
    byNode = Collections.unmodifiableMap(new LinkedHashMap<>(byNode));
  }

  public Subnet addressOn(NodeName node) {
    return byNode.getOrDefault(node, first).address();
  }

  public Optional<NetworkName> networkOn(NodeName node) {
    return byNode.getOrDefault(node, first).network();
  }

  /** Linux accepts packets for an address of {@code lo} on every NIC (RFC 1122, 3.3.4.2). */
  public String deviceOn(NodeName node, Cluster cluster) {
    return networkOn(node).map(name -> cluster.network(name).carrierOn(node).text()).orElse("lo");
  }

  /** The addresses of all sites. */
  public Stream<Subnet> addresses() {
    return Stream.concat(Stream.of(first), byNode.values().stream())
        .map(SiteAddress::address)
        .distinct();
  }

  String label() {
    return addresses().map(Subnet::shortText).collect(Collectors.joining(", "));
  }
}
