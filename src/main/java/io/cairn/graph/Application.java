package io.cairn.graph;

import io.cairn.graph.net.Endpoint;
import java.util.List;
import java.util.Optional;

/** A workload that runs on the node itself as one systemd unit: a service or a Compose project. */
public sealed interface Application extends Timed permits Service, ComposeApp {
  /** The unit name, as in {@code postgresql.service}. */
  String unit();

  /** The client port from the readiness check; empty if there is none or it is on loopback. */
  default Optional<Integer> port() {
    return ready().flatMap(Readiness::endpoint).filter(at -> !at.isLoopback()).map(Endpoint::port);
  }

  @Override
  default List<String> properties() {
    return ready().map(check -> "ready when " + check.text() + " answers").stream().toList();
  }
}
