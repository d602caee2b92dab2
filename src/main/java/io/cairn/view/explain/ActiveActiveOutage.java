package io.cairn.view.explain;

import io.cairn.contract.Health;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterMount;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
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
    return layer instanceof GlusterMount
        || (layer instanceof Service && cluster.lowerLayers(layer).isEmpty());
  }

  Optional<Consequence> of(Fault fault) {
    Cluster cluster = baseline.cluster();
    boolean losesClients =
        fault instanceof Fault.Link link
            && cluster.upFrom(base).stream().anyMatch(layer -> link.serves(layer, cluster));
    boolean losesNode = fault instanceof Fault.Crash || fault instanceof Fault.Blackout;
    boolean losesBricks = base instanceof GlusterMount && fault.cutsOff(cluster);
    return cluster.nodesOf(base).contains(fault.node())
            && (losesNode || losesClients || losesBricks)
        ? Optional.of(without(fault.node()))
        : Optional.empty();
  }

  private Consequence without(NodeName lost) {
    List<Layer> layers = baseline.cluster().upFrom(base);
    List<NodeName> running =
        baseline.cluster().nodesOf(base).stream()
            .filter(node -> !node.equals(lost))
            .filter(node -> layers.stream().allMatch(layer -> runs(layer, node)))
            .toList();
    if (running.isEmpty()) {
      return new Consequence(layers, Outcome.STOPS, "No other node is known to run these layers.");
    }
    List<NodeName> left =
        running.stream()
            .filter(node -> layers.stream().allMatch(layer -> canHold(layer, node)))
            .toList();
    if (left.isEmpty()) {
      return new Consequence(
          layers, Outcome.STOPS, "No other node is known to be able to take over the floating IP.");
    }
    return new Consequence(
        layers,
        left.size() > 1 ? Outcome.CONTINUES : Outcome.NO_REDUNDANCY,
        "These layers continue on " + FailureWords.joined(left) + ".");
  }

  /** A floating IP is active on one node only, and keepalived moves it. */
  private boolean runs(Layer layer, NodeName node) {
    return layer instanceof Vip
        || (baseline.isActive(layer, node) && baseline.health(layer, node) != Health.FAILED);
  }

  /** A floating IP is healthy on a standby node only while keepalived runs there. */
  private boolean canHold(Layer layer, NodeName node) {
    return !(layer instanceof Vip) || baseline.health(layer, node) == Health.OK;
  }
}
