package io.cairn.view.explain;

import io.cairn.engine.Health;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.view.explain.Consequence.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * The effect of a failure on layers that run on several nodes at once, without local data.
 *
 * @param base a GlusterFS mount, or a service without storage
 */
record ActiveActiveOutage(Baseline baseline, Layer base) {
  static boolean isBase(Layer layer, Cluster cluster) {
    return layer instanceof Layer.GlusterMount
        || (layer instanceof Layer.Service && cluster.lowerLayers(layer).isEmpty());
  }

  Optional<Consequence> of(Fault fault) {
    Cluster cluster = baseline.cluster();
    boolean losesClients =
        fault instanceof Fault.Link link
            && cluster.upFrom(base).stream().anyMatch(layer -> link.serves(layer, cluster));
    boolean losesNode = fault instanceof Fault.Crash || fault instanceof Fault.Blackout;
    boolean losesBricks = base instanceof Layer.GlusterMount && fault.cutsOff(cluster);
    return cluster.nodesOf(base).contains(fault.node())
            && (losesNode || losesClients || losesBricks)
        ? Optional.of(without(fault.node()))
        : Optional.empty();
  }

  private Consequence without(NodeName lost) {
    List<Layer> layers = baseline.cluster().upFrom(base);
    // a floating IP is active on one node, and keepalived moves it
    List<Layer> needed =
        layers.stream().filter(layer -> !(layer instanceof Layer.Address)).toList();
    List<NodeName> left =
        baseline.cluster().nodesOf(base).stream()
            .filter(node -> !node.equals(lost))
            .filter(
                node ->
                    needed.stream()
                        .allMatch(
                            layer ->
                                baseline.isActive(layer, node)
                                    && baseline.health(layer, node) != Health.FAILED))
            .toList();
    if (left.isEmpty()) {
      return new Consequence(layers, Outcome.STOPS, "No other node is known to run these layers.");
    }
    return new Consequence(
        layers,
        left.size() > 1 ? Outcome.CONTINUES : Outcome.NO_REDUNDANCY,
        "These layers continue on " + FailureWords.joined(left) + ".");
  }
}
