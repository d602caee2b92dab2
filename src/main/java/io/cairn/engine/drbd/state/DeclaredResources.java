package io.cairn.engine.drbd.state;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The DRBD resources of a cluster file, and which of them are stacked. */
public final class DeclaredResources {
  private DeclaredResources() {}

  /** The resources of each node, in the order of the file. */
  private record ByNode(Map<NodeName, List<Drbd>> resources) {
    static ByNode of(Cluster cluster) {
      Map<NodeName, List<Drbd>> resources = new HashMap<>();
      for (Drbd resource : all(cluster)) {
        for (NodeName node : cluster.nodesOf(resource)) {
          resources.computeIfAbsent(node, _ -> new ArrayList<>()).add(resource);
        }
      }
      return new ByNode(resources);
    }

    List<Drbd> on(NodeName node) {
      return List.copyOf(resources.getOrDefault(node, List.of()));
    }
  }

  public static List<Drbd> all(Cluster cluster) {
    return cluster.layers().values().stream()
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .toList();
  }

  public static List<Drbd> on(Cluster cluster, NodeName node) {
    return cluster.derived().of(ByNode.class, "", () -> ByNode.of(cluster)).on(node);
  }

  /** The node of a stacked resource that is outside the lower resource's pair. */
  public static NodeName drNode(Drbd resource, LayerName lower, Cluster cluster) {
    List<NodeName> pair = cluster.nodesOf(cluster.layer(lower));
    return cluster.nodesOf(resource).stream()
        .filter(node -> !pair.contains(node))
        .findFirst()
        .orElseThrow();
  }

  /** Whether the resource is the upper or the lower one of a stack. */
  public static boolean isPartOfStack(Drbd resource, Context context) {
    return resource.pair().isPresent()
        || context.cluster().above(resource).stream().anyMatch(Drbd.class::isInstance);
  }
}
