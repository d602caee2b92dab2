package io.cairn.engine.backup;

import io.cairn.engine.Context;
import io.cairn.engine.Units;
import io.cairn.graph.Backup;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystemFormat;
import io.cairn.graph.Layer;
import io.cairn.graph.LayerName;
import io.cairn.graph.Mobility;
import io.cairn.graph.NodeName;
import java.util.List;

/**
 * What is backed up by itself: a file system with all that is in it, the disk of a machine, or a
 * volume that nothing lies over.
 */
record Item(Layer layer) {
  /** Those of the layers that are, and are not left out. */
  static List<Item> among(List<Layer> layers, Cluster cluster, Backup backup) {
    return layers.stream()
        .filter(layer -> isOne(layer, cluster))
        .filter(layer -> !isLeftOut(layer, cluster, backup))
        .map(Item::new)
        .toList();
  }

  static boolean isOne(Layer layer, Cluster cluster) {
    return switch (layer) {
      // a brick is a part of something, and what several nodes use has no snapshot to copy from
      case Layer.FileSystem files ->
          files.format() != FileSystemFormat.GFS2
              && cluster.above(files).stream().noneMatch(Layer.Gluster.class::isInstance);
      case Layer.Machine machine -> !(below(machine, cluster) instanceof Layer.FileSystem);
      case Layer.Volume _, Layer.Drbd _ ->
          cluster.above(layer).stream().allMatch(Layer.Address.class::isInstance);
      case Layer _ -> false;
    };
  }

  private static Layer below(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).getFirst();
  }

  /** It is named, or something that it lies over. */
  static boolean isLeftOut(Layer layer, Cluster cluster, Backup backup) {
    return cluster.downFrom(layer).stream().map(Layer::name).anyMatch(backup.without()::contains);
  }

  LayerName name() {
    return layer.name();
  }

  /** Whether several nodes have it each for itself, with data of their own. */
  boolean isOnEach(Cluster cluster) {
    return cluster.mobility(layer) instanceof Mobility.Fixed && cluster.nodesOf(layer).size() > 1;
  }

  /** Whether it is copied as files; as blocks otherwise. */
  boolean hasFiles() {
    return layer instanceof Layer.FileSystem;
  }

  /** A disk always is: reading it needs no room. */
  boolean isTriedWeekly(Backup backup) {
    return !hasFiles() || !backup.untried().contains(name());
  }

  /** What is read on that node: the mount point, or the device. */
  String source(NodeName node, Context context) {
    return switch (layer) {
      case Layer.FileSystem fileSystem -> fileSystem.mount();
      case Layer.Machine machine -> context.deviceBelow(machine, node).text();
      default -> context.device(layer, node).text();
    };
  }

  /** The unit that is active exactly while it is in use on the node. */
  String unit(Cluster cluster) {
    return Units.active(layer, cluster).or(() -> Units.below(layer, cluster)).orElseThrow();
  }
}
