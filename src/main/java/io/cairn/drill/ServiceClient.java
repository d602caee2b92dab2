package io.cairn.drill;

import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Export;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import java.util.List;
import java.util.Optional;

/**
 * A client that queries a service through its floating IP during a drill.
 *
 * @param from where the client runs
 * @param test shell that succeeds when the service answers
 */
public record ServiceClient(LayerName service, IpAddress address, NodeName from, String test) {
  /** The clients of all services and exports over that layer, on the node that runs them. */
  public static List<ServiceClient> over(Layer layer, NodeName from, Cluster cluster) {
    return cluster.upFrom(layer).stream()
        .flatMap(upper -> of(upper, List.of(from), from, cluster).stream())
        .toList();
  }

  /**
   * Empty for a service without one floating IP on all these servers, or whose {@code ready} is a
   * command.
   */
  static Optional<ServiceClient> of(
      Layer layer, List<NodeName> servers, NodeName from, Cluster cluster) {
    if (!(layer instanceof Service
        || (layer instanceof ComposeApp app && app.port().isPresent())
        || layer instanceof Export)) {
      return Optional.empty();
    }
    TopLayer service = (TopLayer) layer;
    if (servers.stream().map(node -> cluster.floatingIp(service, node)).distinct().count() != 1) {
      return Optional.empty();
    }
    return cluster
        .floatingIp(service, servers.getFirst())
        .flatMap(
            address ->
                service
                    .ready()
                    .flatMap(ready -> ReadinessProbe.remote(ready, address))
                    .map(test -> new ServiceClient(service.name(), address, from, test)));
  }

  /** Shell that queries the service several times, and reports each answer as progress. */
  public String script() {
    return """
        for n in 1 2 3 4 5; do
          ! timeout 3 %s > /dev/null 2>&1 || progress answered
          sleep 0.5
        done"""
        .formatted(test);
  }
}
