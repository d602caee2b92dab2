package io.cairn.engine.rehearsal;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Timed;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A workload with {@code rehearse}, and the storage below it. */
public record RehearsedWorkload(Timed layer, Optional<FileSystem> files, Drbd resource) {
  public static List<RehearsedWorkload> all(Cluster cluster) {
    return declared(cluster)
        .map(layer -> new RehearsalRequirements(layer, cluster))
        .filter(requirements -> requirements.unmet().isEmpty())
        .map(
            met ->
                new RehearsedWorkload(
                    met.layer(),
                    met.fileSystems().stream().findFirst(),
                    cluster.mobility(met.layer()).resource().orElseThrow()))
        .toList();
  }

  static Stream<RehearsedWorkload> on(NodeName node, Cluster cluster) {
    return all(cluster).stream().filter(each -> cluster.nodesOf(each.layer()).contains(node));
  }

  static Stream<Timed> declared(Cluster cluster) {
    return cluster.bottomUp().stream()
        .filter(Timed.class::isInstance)
        .map(Timed.class::cast)
        .filter(layer -> layer.rehearsal().isPresent());
  }

  public LayerName name() {
    return layer.name();
  }

  /** The nodes that have answered, and on which the resource is not primary. */
  public List<NodeName> standbys(Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.facts(node).isPresent())
        .filter(node -> !context.activeOn(resource).contains(node))
        .toList();
  }
}
