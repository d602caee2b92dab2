package io.cairn.view.explain;

import io.cairn.graph.Below;
import io.cairn.graph.Cache;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import io.cairn.graph.storage.RaidLevel;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The impact of the failure of a layer or disk on one node: the layers that fail with it, and those
 * that survive through redundancy.
 *
 * @param fails the layers over it that become unavailable, bottom up
 * @param holds the arrays, resources and GlusterFS volumes that have other members or replicas
 * @param uncached the volumes that lose only a cache, and no data
 */
record FailureImpact(List<Layer> fails, List<Layer> holds, List<Layer> uncached) {
  FailureImpact {
    fails = List.copyOf(fails);
    holds = List.copyOf(holds);
    uncached = List.copyOf(uncached);
  }

  /** The impact of a layer's failure, while all arrays are complete. */
  static FailureImpact of(Layer failed, NodeName node, Cluster cluster) {
    Spread spread = new Spread(node, cluster, _ -> false);
    spread.from(failed);
    return spread.impact();
  }

  /**
   * The impact of a disk's failure. A volume is unusable until its lost cache is detached, so the
   * layers over it fail.
   *
   * @param isDegraded whether an array lacks a member already; it then fails with the disk
   */
  static FailureImpact of(
      DevicePath disk, NodeName node, Cluster cluster, Predicate<Layer> isDegraded) {
    Spread spread = new Spread(node, cluster, isDegraded);
    spread.from(new Below.OnDisk(disk), cluster.disksOf(node).getOrDefault(disk, List.of()));
    List.copyOf(spread.uncached).forEach(spread::fail);
    return spread.impact();
  }

  /** The names, as in {@code VG1, cachedlv}. */
  static String names(List<Layer> layers) {
    return layers.stream().map(layer -> layer.name().text()).collect(Collectors.joining(", "));
  }

  /** The level of an array; empty for any other layer. */
  static Optional<RaidLevel> level(Layer layer) {
    return switch (layer) {
      case Raid array -> Optional.of(array.level());
      case ExistingLayer(_, _, _, ExistingDevice.Array(var level)) -> Optional.of(level);
      case Luks _, ExistingLayer _, Partition _, LvmLayer _, Drbd _, FileSystem _, TopLayer _ ->
          Optional.empty();
    };
  }

  /**
   * The number of members that a complete array can lose, whichever they are (md(4)). An existing
   * array may have more members than the file names.
   */
  static int tolerance(RaidLevel level, int members) {
    return switch (level) {
      case RAID1 -> Math.max(members, level.leastMembers()) - 1;
      case RAID5, RAID10 -> 1;
      case RAID6 -> 2;
    };
  }

  /** The upward propagation of a failure, which stops at redundant layers. */
  private static final class Spread {
    private final NodeName node;
    private final Cluster cluster;
    private final Predicate<Layer> isDegraded;
    private final Set<Below.Backing> lost = new HashSet<>();
    private final Set<Layer> fails = new LinkedHashSet<>();
    private final Set<Layer> holds = new LinkedHashSet<>();
    private final Set<Layer> uncached = new LinkedHashSet<>();

    Spread(NodeName node, Cluster cluster, Predicate<Layer> isDegraded) {
      this.node = node;
      this.cluster = cluster;
      this.isDegraded = isDegraded;
    }

    FailureImpact impact() {
      return new FailureImpact(List.copyOf(fails), List.copyOf(holds), List.copyOf(uncached));
    }

    void from(Layer failed) {
      from(new Below.OnLayer(failed.name()), cluster.above(failed));
    }

    void from(Below.Backing failed, List<Layer> above) {
      lost.add(failed);
      for (Layer layer : above) {
        if (cluster.nodesOf(layer).contains(node)) {
          hit(layer, failed);
        }
      }
    }

    void fail(Layer layer) {
      holds.remove(layer);
      if (fails.add(layer)) {
        from(layer);
      }
    }

    private void hit(Layer layer, Below.Backing failed) {
      if (isRedundant(layer)) {
        holds.add(layer);
      } else if (layer instanceof VolumeGroup && cluster.allBelow(layer, node).size() > 1) {
        // the group survives on its other physical volumes, without the volumes on this one
        for (Layer volume : cluster.above(layer)) {
          lostPart(volume, failed);
        }
      } else {
        fail(layer);
      }
    }

    private boolean isRedundant(Layer layer) {
      return switch (layer) {
        case Drbd _ -> cluster.nodesOf(layer).size() > 1;
        case GlusterVolume volume ->
            ReplicaSet.of(volume, node, cluster).hasQuorum(other -> !other.equals(node));
        case ExistingLayer _, Partition _, Raid _, Luks _, LvmLayer _, FileSystem _, TopLayer _ ->
            level(layer).filter(level -> survives(layer, level)).isPresent();
      };
    }

    /** One disk can hold several members. */
    private boolean survives(Layer array, RaidLevel level) {
      List<Below.Backing> members = cluster.allBelow(array, node);
      return !isDegraded.test(array)
          && members.stream().filter(lost::contains).count() <= tolerance(level, members.size());
    }

    /** A group lost one of several physical volumes, and with it the volumes allocated there. */
    private void lostPart(Layer volume, Below.Backing failed) {
      if (!cluster.nodesOf(volume).contains(node)) {
        return;
      }
      boolean isOnIt =
          isAllocatedOn(
              volume instanceof InVolumeGroup part ? part.on() : Optional.empty(), failed);
      Optional<Cache> cache =
          volume instanceof LogicalVolume cached ? cached.cache() : Optional.empty();
      boolean isCachedOnIt =
          cache.filter(c -> isAllocatedOn(Optional.of(c.on()), failed)).isPresent();
      if (isOnIt || (isCachedOnIt && cache.orElseThrow().mode() == Cache.Mode.WRITEBACK)) {
        fail(volume);
      } else if (isCachedOnIt) {
        uncached.add(volume);
      }
    }

    /** A volume without {@code on} may be allocated anywhere in its group. */
    private boolean isAllocatedOn(Optional<Below> place, Below.Backing device) {
      return place.map(below -> below.on(node).contains(device)).orElse(true);
    }
  }
}
