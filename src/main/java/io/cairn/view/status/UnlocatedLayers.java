package io.cairn.view.status;

import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The workloads that run, if at all, on a node that has not answered. Engines judge a layer node by
 * node, and a standby is healthy.
 *
 * @param health failed if a replica has lost its peer too, and unknown if only Cairn lacks an
 *     answer
 */
record UnlocatedLayers(List<Layer> layers, Health health) {
  private static final int NAMED = 3;

  static Optional<UnlocatedLayers> of(Status status) {
    List<Layer> shown =
        status.shownLayers().stream().filter(layer -> !(layer instanceof Timer)).toList();
    List<Layer> layers =
        shown.stream()
            .filter(layer -> !status.nodesOf(layer).stream().allMatch(status::answered))
            .filter(layer -> status.cluster().above(layer).stream().noneMatch(shown::contains))
            .filter(layer -> isUnlocated(status, layer) && !isUnbuilt(status, layer))
            .toList();
    boolean hasLostPeer = layers.stream().anyMatch(layer -> hasLostPeer(status, layer));
    return layers.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnlocatedLayers(layers, hasLostPeer ? Health.FAILED : Health.UNKNOWN));
  }

  private static boolean isUnlocated(Status status, Layer layer) {
    return switch (status.cluster().mobility(layer)) {
      // on the primary, the layer's engine knows whether it should run: it may yield to another
      case Mobility.MovesWith(var resource) ->
          known(status, resource).noneMatch(LayerState::isInUse);
      case Mobility.Fixed _, Mobility.Shared _ ->
          layer instanceof TopLayer && known(status, layer).noneMatch(LayerState::isInUse);
    };
  }

  /** The verdict is then "incomplete". */
  private static boolean isUnbuilt(Status status, Layer layer) {
    Layer base = status.cluster().mobility(layer).resource().map(Layer.class::cast).orElse(layer);
    return known(status, base)
        .map(LayerState::health)
        .distinct()
        .toList()
        .equals(List.of(Health.ABSENT));
  }

  /** With stacked resources, a connection on either level shows that the missing node runs. */
  private static boolean hasLostPeer(Status status, Layer layer) {
    List<LayerState.Replica> replicas =
        status.cluster().downFrom(layer).stream()
            .filter(
                lower ->
                    !status.cluster().nodesOf(lower).stream().allMatch(status.observed()::isAlive))
            .flatMap(lower -> known(status, lower))
            .flatMap(state -> state.replica().stream())
            .toList();
    return !replicas.isEmpty() && replicas.stream().noneMatch(LayerState.Replica::isConnected);
  }

  private static Stream<LayerState> known(Status status, Layer layer) {
    return status.cluster().nodesOf(layer).stream()
        .filter(status::answered)
        .flatMap(node -> status.state(layer.name(), node).stream());
  }

  String text() {
    String names =
        layers.stream()
            .limit(NAMED)
            .map(layer -> layer.name().text())
            .collect(Collectors.joining(", "));
    return "no node is known to run "
        + names
        + (layers.size() > NAMED ? " and " + (layers.size() - NAMED) + " more" : "");
  }
}
