package io.cairn.view.explain;

import io.cairn.engine.Health;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.view.explain.Consequence.Outcome;
import java.util.List;
import java.util.stream.Stream;

/** The effects of a failure on a GlusterFS volume's bricks, and on the nodes that mount it. */
record GlusterOutage(Baseline baseline, Layer.GlusterVolume volume) {
  Stream<Consequence> of(Fault fault) {
    Cluster cluster = baseline.cluster();
    NodeName node = fault.node();
    boolean isCutOff =
        switch (fault) {
          case Fault.Crash _, Fault.Blackout _ -> true;
          case Fault.Disk _ -> false;
          case Fault.Link link ->
              cluster.node(node).addresses().isEmpty()
                  || cluster.node(node).addresses().stream().anyMatch(link::carries);
        };
    boolean losesBrick = cluster.nodesOf(volume).contains(node) && (isCutOff || hitsBrick(fault));
    return Stream.concat(
        losesBrick ? Stream.of(brickLost(node)) : Stream.empty(),
        cluster.above(volume).stream()
            .filter(mount -> cluster.nodesOf(mount).contains(node))
            .filter(
                mount ->
                    isCutOff
                        || (fault instanceof Fault.Link link
                            && cluster.upFrom(mount).stream()
                                .anyMatch(layer -> link.serves(layer, cluster))))
            .map(mount -> clientLost(mount, node)));
  }

  private boolean hitsBrick(Fault fault) {
    return fault instanceof Fault.Disk disk
        && baseline.impact(disk).fails().stream()
            .anyMatch(baseline.cluster().lowerLayers(volume)::contains);
  }

  private Consequence brickLost(NodeName lost) {
    ReplicaSet set = ReplicaSet.of(volume, lost, baseline.cluster());
    List<NodeName> left =
        set.nodes().stream()
            .filter(node -> !node.equals(lost) && baseline.isActive(volume, node))
            .toList();
    List<Layer> all = baseline.cluster().upFrom(volume);
    if (left.isEmpty()) {
      return new Consequence(
          all, Outcome.STOPS, "No other brick is known to have the files of " + lost + ".");
    }
    if (!set.hasQuorum(left::contains)) {
      return new Consequence(
          all,
          Outcome.STOPS,
          "The replica set of "
              + FailureWords.joined(set.nodes())
              + " loses quorum, and accepts no writes.");
    }
    if (set.nodes().stream().anyMatch(node -> baseline.health(volume, node) == Health.BUSY)) {
      return new Consequence(
          all,
          Outcome.UNCERTAIN,
          "The bricks are being healed: some files may be current only on " + lost + ".");
    }
    return new Consequence(
        List.of(volume),
        Outcome.NO_REDUNDANCY,
        "The replica set continues on "
            + FailureWords.joined(left)
            + ", and cannot lose another brick.");
  }

  private Consequence clientLost(Layer mount, NodeName lost) {
    List<Layer> layers = baseline.cluster().upFrom(mount);
    // a floating IP is active on one node, and keepalived moves it
    List<Layer> needed =
        layers.stream().filter(layer -> !(layer instanceof Layer.Address)).toList();
    List<NodeName> left =
        baseline.cluster().nodesOf(mount).stream()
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
