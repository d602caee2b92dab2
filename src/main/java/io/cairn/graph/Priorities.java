package io.cairn.graph;

import io.cairn.graph.name.NodeName;
import java.util.Comparator;
import java.util.List;

/** The order that the file's {@code priority} gives to resources and guests. */
public record Priorities(Cluster cluster) {
  public boolean areDeclared() {
    return !cluster.policy().priority().isEmpty();
  }

  /** The position of the first listed layer that moves with the resource; lower starts earlier. */
  public int rank(Drbd resource) {
    return firstOf(
        cluster.groupOf(resource).members().stream()
            .flatMap(member -> cluster.upFrom(member).stream())
            .toList());
  }

  /**
   * The node's guests that declare memory, in the order in which they get it. Resources start one
   * by one, so their rank comes first.
   */
  public List<Guest> guestsOn(NodeName node) {
    return cluster.bottomUpOn(node).stream()
        .filter(Guest.class::isInstance)
        .map(Guest.class::cast)
        .filter(guest -> guest.declaredMemory().isPresent())
        .sorted(Comparator.comparingInt(this::resourceRank).thenComparingInt(this::ownRank))
        .toList();
  }

  private int resourceRank(Guest guest) {
    return cluster.mobility(guest).resource().map(this::rank).orElseGet(() -> ownRank(guest));
  }

  private int ownRank(Guest guest) {
    return firstOf(cluster.downFrom(guest));
  }

  private int firstOf(List<Layer> layers) {
    return layers.stream()
        .mapToInt(layer -> cluster.policy().priority().indexOf(layer.name()))
        .filter(index -> index >= 0)
        .min()
        .orElse(Integer.MAX_VALUE);
  }
}
