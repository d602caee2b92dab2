package io.cairn.drill;

import io.cairn.engine.readiness.ReadinessProbe;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Layer;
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
  /** The clients of all services and exports over that layer. */
  public static List<ServiceClient> over(Layer layer, NodeName from, Cluster cluster) {
    return cluster.upFrom(layer).stream()
        .flatMap(upper -> of(upper, from, cluster).stream())
        .toList();
  }

  /** Empty for a service without a floating IP, or whose {@code ready} is a command. */
  static Optional<ServiceClient> of(Layer layer, NodeName from, Cluster cluster) {
    if (!(layer instanceof Layer.Service
        || (layer instanceof ComposeApp app && app.port().isPresent())
        || layer instanceof Layer.Export)) {
      return Optional.empty();
    }
    Layer.Top service = (Layer.Top) layer;
    return cluster
        .floatingIp(service)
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
