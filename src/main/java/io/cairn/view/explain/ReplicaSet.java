package io.cairn.view.explain;

import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.function.Predicate;

/** The nodes whose GlusterFS bricks hold the same files, in the order of the cluster file. */
record ReplicaSet(List<NodeName> nodes) {
  ReplicaSet {
    nodes = List.copyOf(nodes);
  }

  /** The set of that node's brick. */
  static ReplicaSet of(GlusterVolume volume, NodeName node, Cluster cluster) {
    List<NodeName> all = cluster.nodesOf(volume);
    int first = all.indexOf(node) / volume.replica() * volume.replica();
    return new ReplicaSet(all.subList(first, first + volume.replica()));
  }

  /**
   * The rule of {@code cluster.quorum-type auto}, which Cairn sets: more than half of the bricks,
   * or half of them with the first (docs/shared-file-systems.md).
   */
  boolean hasQuorum(Predicate<NodeName> isUp) {
    long up = nodes.stream().filter(isUp).count();
    return 2 * up > nodes.size() || (2 * up == nodes.size() && isUp.test(nodes.getFirst()));
  }
}
