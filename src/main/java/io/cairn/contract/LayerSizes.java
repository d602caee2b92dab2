package io.cairn.contract;

import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.KnownSizes;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Plural;
import io.cairn.graph.unit.Size;
import java.util.stream.Collectors;

/** The sizes of layers on one node, as text. */
public record LayerSizes(Cluster cluster, NodeName node, KnownSizes sizes) {
  /** The layer's backing on that node. */
  public String below(Layer layer) {
    return cluster.allBelow(layer, node).stream()
        .map(Below.Backing::text)
        .collect(Collectors.joining(", "));
  }

  /** The layer's backing with its size, if known. */
  public String sizeBelow(Layer layer) {
    return below(layer) + sizes.of(cluster.below(layer, node)).map(size -> ": " + size).orElse("");
  }

  /** As in {@code 10 GiB = 2560 extents of 4 MiB}. */
  public static String inExtents(Size size) {
    Extents extents = Extents.holding(size);
    return size
        + " = "
        + Plural.of(extents.count(), "extent")
        + " of "
        + Extents.SIZE
        + (extents.size().equals(size) ? "" : " = " + extents.size() + ", rounded up");
  }
}
