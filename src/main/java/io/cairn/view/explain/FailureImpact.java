package io.cairn.view.explain;

import io.cairn.graph.Below;
import io.cairn.graph.Cache;
import io.cairn.graph.Cluster;
import io.cairn.graph.ExistingDevice;
import io.cairn.graph.Layer;
import io.cairn.graph.LayerName;
import io.cairn.graph.NodeName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The impact of one layer's failure on one node: the layers that fail with it, and those that
 * survive through redundancy.
 *
 * @param fails the layers over it that become unavailable, bottom up
 * @param holds the arrays and resources that survive
 * @param uncached the volumes that lose only a cache, and no data
 */
record FailureImpact(List<Layer> fails, List<Layer> holds, List<Layer> uncached) {
  FailureImpact {
    fails = List.copyOf(fails);
    holds = List.copyOf(holds);
    uncached = List.copyOf(uncached);
  }

  static FailureImpact of(Layer failed, NodeName node, Cluster cluster) {
    Spread spread = new Spread(node, cluster);
    spread.from(failed);
    return new FailureImpact(
        List.copyOf(spread.fails), List.copyOf(spread.holds), List.copyOf(spread.uncached));
  }

  /** The names, as in {@code VG1, cachedlv}. */
  static String names(List<Layer> layers) {
    return layers.stream().map(layer -> layer.name().text()).collect(Collectors.joining(", "));
  }

  /** The upward propagation of a failure, which stops at redundant layers. */
  private static final class Spread {
    private final NodeName node;
    private final Cluster cluster;
    private final Set<Layer> fails = new LinkedHashSet<>();
    private final Set<Layer> holds = new LinkedHashSet<>();
    private final Set<Layer> uncached = new LinkedHashSet<>();

    Spread(NodeName node, Cluster cluster) {
      this.node = node;
      this.cluster = cluster;
    }

    void from(Layer failed) {
      for (Layer above : cluster.above(failed)) {
        if (cluster.nodesOf(above).contains(node)) {
          hit(above, failed);
        }
      }
    }

    private void hit(Layer layer, Layer failed) {
      boolean isRedundant =
          layer instanceof Layer.Raid
              || layer instanceof Layer.Existing(_, _, _, ExistingDevice.Array _)
              || (layer instanceof Layer.Drbd && cluster.nodesOf(layer).size() > 1);
      if (isRedundant) {
        holds.add(layer);
      } else if (layer instanceof Layer.VolumeGroup && cluster.allBelow(layer, node).size() > 1) {
        // the group survives on its other physical volumes, without the volumes on this one
        for (Layer volume : cluster.above(layer)) {
          lostPart(volume, failed);
        }
      } else if (fails.add(layer)) {
        from(layer);
      }
    }

    /** A group lost one of several physical volumes, and with it the volumes allocated there. */
    private void lostPart(Layer volume, Layer failed) {
      if (!cluster.nodesOf(volume).contains(node)) {
        return;
      }
      boolean isOnIt =
          isAllocatedOn(
              volume instanceof Layer.InGroup part ? part.on() : Optional.empty(), failed.name());
      Optional<Cache> cache =
          volume instanceof Layer.LogicalVolume cached ? cached.cache() : Optional.empty();
      boolean isCachedOnIt =
          cache.filter(c -> isAllocatedOn(Optional.of(c.on()), failed.name())).isPresent();
      if (isOnIt || (isCachedOnIt && cache.orElseThrow().mode() == Cache.Mode.WRITEBACK)) {
        if (fails.add(volume)) {
          from(volume);
        }
      } else if (isCachedOnIt) {
        uncached.add(volume);
      }
    }

    /** A volume without {@code on} may be allocated anywhere in its group. */
    private boolean isAllocatedOn(Optional<Below> place, LayerName device) {
      return place.map(below -> below.on(node).contains(new Below.OnLayer(device))).orElse(true);
    }
  }
}
