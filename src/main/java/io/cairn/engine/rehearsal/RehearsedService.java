package io.cairn.engine.rehearsal;

import io.cairn.contract.Context;
import io.cairn.graph.Application;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Mobility;
import io.cairn.graph.Service;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.FileSystemFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A service with {@code rehearse}, and the storage below it. */
public record RehearsedService(Service layer, FileSystem files, Drbd resource) {
  public static List<RehearsedService> all(Cluster cluster) {
    return declared(cluster)
        .filter(layer -> lack(layer, cluster).isEmpty())
        .map(
            layer ->
                new RehearsedService(
                    layer,
                    fileSystems(layer, cluster).getFirst(),
                    cluster.mobility(layer).resource().orElseThrow()))
        .toList();
  }

  static Stream<RehearsedService> on(NodeName node, Cluster cluster) {
    return all(cluster).stream().filter(each -> cluster.nodesOf(each.layer()).contains(node));
  }

  static Stream<Service> declared(Cluster cluster) {
    return cluster.bottomUp().stream()
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .filter(layer -> layer.rehearsal().isPresent());
  }

  /** What the service would need for a rehearsal; decision 0042 has the reasons. */
  static Optional<String> lack(Service layer, Cluster cluster) {
    List<FileSystem> files = fileSystems(layer, cluster);
    if (files.size() != 1
        || !List.of(FileSystemFormat.EXT4, FileSystemFormat.XFS)
            .contains(files.getFirst().format())) {
      return Optional.of("one file system, ext4 or XFS, directly below the service");
    }
    if (cluster.downFrom(layer).stream()
        .anyMatch(lower -> lower instanceof Application && !lower.equals(layer))) {
      return Optional.of("a service that is over no other service");
    }
    if (!(cluster.lowerLayers(files.getFirst()).stream().findFirst().orElse(layer)
            instanceof Drbd resource)
        || !isPlainPair(resource, cluster)) {
      return Optional.of("a file system directly over a DRBD resource of its own, with two nodes");
    }
    return cluster.nodesOf(resource).stream().allMatch(node -> hasVolume(resource, node, cluster))
        ? Optional.empty()
        : Optional.of("a 'thin' volume below DRBD, or an 'lv' without 'cache' and 'on'");
  }

  private static List<FileSystem> fileSystems(Service layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .toList();
  }

  private static boolean isPlainPair(Drbd resource, Cluster cluster) {
    return cluster.nodesOf(resource).size() == 2
        && !resource.isShared()
        && !cluster.groupOf(resource).hasSeveral();
  }

  private static boolean hasVolume(Drbd resource, NodeName node, Cluster cluster) {
    if (!(cluster.below(resource, node) instanceof Below.OnLayer(var name))) {
      return false;
    }
    Layer volume = cluster.layer(name);
    return cluster.mobility(volume) instanceof Mobility.Fixed
        && (volume instanceof ThinVolume
            || (volume instanceof LogicalVolume thick
                && thick.cache().isEmpty()
                && thick.on().isEmpty()));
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
