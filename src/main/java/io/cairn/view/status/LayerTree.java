package io.cairn.view.status;

import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import java.util.ArrayList;
import java.util.List;

/** The layers as a tree rooted in the lowest layers, each listed directly after its parent. */
public final class LayerTree {
  private LayerTree() {}

  /**
   * One layer in the tree.
   *
   * @param depth the number of layers below it
   */
  public record Line(Layer layer, int depth) {}

  /**
   * The tree of these layers.
   *
   * @param shown the layers, including all their dependencies
   */
  public static List<Line> of(Cluster cluster, List<Layer> shown) {
    List<Line> lines = new ArrayList<>();
    for (Layer layer : shown) {
      if (cluster.lowerLayers(layer).isEmpty()) {
        grow(cluster, layer, 0, lines);
      }
    }
    lines.removeIf(line -> !shown.contains(line.layer()));
    return lines;
  }

  /** A layer with several parents is listed under the last one that no other parent is over. */
  private static void grow(Cluster cluster, Layer layer, int depth, List<Line> lines) {
    lines.add(new Line(layer, depth));
    for (Layer above : cluster.above(layer)) {
      if (cluster.lowerLayers(above).contains(layer)
          && last(cluster, cluster.lowerLayers(above)).equals(layer)) {
        grow(cluster, above, depth + 1, lines);
      }
    }
  }

  private static Layer last(Cluster cluster, List<Layer> layers) {
    return layers.stream()
        .filter(
            layer ->
                layers.stream()
                    .noneMatch(
                        other -> !other.equals(layer) && cluster.downFrom(other).contains(layer)))
        .toList()
        .getLast();
  }
}
