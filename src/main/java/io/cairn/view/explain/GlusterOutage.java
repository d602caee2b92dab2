package io.cairn.view.explain;

import io.cairn.contract.Health;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.view.explain.Consequence.Outcome;
import java.util.List;
import java.util.Optional;

/** The effect of a failure on a GlusterFS volume's bricks. */
record GlusterOutage(Baseline baseline, GlusterVolume volume) {
  Optional<Consequence> of(Fault fault) {
    Cluster cluster = baseline.cluster();
    return cluster.nodesOf(volume).contains(fault.node())
            && (fault.cutsOff(cluster) || hitsBrick(fault))
        ? Optional.of(brickLost(fault.node()))
        : Optional.empty();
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
              + " loses quorum, and its files are unavailable.");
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
}
