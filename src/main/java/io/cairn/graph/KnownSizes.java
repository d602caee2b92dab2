package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The layer sizes on one node, as far as they follow from the cluster file and from measured
 * devices. The metadata of md and DRBD counts as zero, so the size of an array or resource is an
 * upper bound.
 */
public final class KnownSizes {
  private final Cluster cluster;
  private final NodeName node;
  private final Function<Below.Backing, Optional<Size>> measured;
  private final Map<LayerName, Size> sizes = new HashMap<>();
  private final SequencedMap<LayerName, VgLayout> divisions = new TreeMap<>();

  /**
   * Computes the sizes.
   *
   * @param measured the measured device sizes; the others are computed
   */
  public KnownSizes(
      Cluster cluster, NodeName node, Function<Below.Backing, Optional<Size>> measured) {
    this.cluster = cluster;
    this.node = node;
    this.measured = measured;
    for (Layer layer : cluster.bottomUpOn(node)) {
      measured
          .apply(new Below.OnLayer(layer.name()))
          .or(() -> size(layer))
          .ifPresent(size -> sizes.put(layer.name(), size));
    }
  }

  /** The sizes that follow from the cluster file alone. */
  public static KnownSizes declared(Cluster cluster, NodeName node) {
    return new KnownSizes(cluster, node, _ -> Optional.empty());
  }

  /** The size of the layer; for a group or pool, its total capacity. */
  public Optional<Size> of(LayerName layer) {
    return Optional.ofNullable(sizes.get(layer));
  }

  /** The size of a layer or disk below. */
  public Optional<Size> of(Below.Backing backing) {
    return switch (backing) {
      case Below.OnDisk _ -> measured.apply(backing);
      case Below.OnLayer(var name) -> of(name);
    };
  }

  /** The layout of the group, if the sizes of all its physical volumes are known. */
  public Optional<VgLayout> division(LayerName group) {
    return Optional.ofNullable(divisions.get(group));
  }

  /** The allocation of a volume or pool, if its group's layout is known. */
  public Optional<VgLayout.Part> part(Layer volume) {
    return cluster.lowerLayers(volume).stream()
        .flatMap(group -> division(group.name()).stream())
        .flatMap(division -> Optional.ofNullable(division.parts().get(volume.name())).stream())
        .findFirst();
  }

  private Optional<Size> size(Layer layer) {
    return switch (layer) {
      case Partition partition -> partition.size();
      case Raid raid -> all(layer).map(members -> raid.level().capacity(members));
      // the file does not tell how much of an existing group is free
      case VolumeGroup group -> group.isExisting() ? Optional.empty() : group(group);
      case LogicalVolume volume -> volume(volume, volume.size());
      case ThinPool pool -> volume(pool, pool.size());
      case ThinVolume volume -> Optional.of(Extents.holding(volume.size()).size());
      case Luks _ -> all(layer).map(List::getFirst).map(Luks::usable);
      case Drbd _, FileSystem _ -> all(layer).map(List::getFirst);
      case ExistingLayer _, TopLayer _ -> Optional.empty();
    };
  }

  private Optional<List<Size>> all(Layer layer) {
    List<Below.Backing> backings = cluster.allBelow(layer, node);
    List<Size> found = new ArrayList<>();
    backings.forEach(backing -> of(backing).ifPresent(found::add));
    return found.size() < backings.size()
        ? Optional.empty()
        : Optional.of(Collections.unmodifiableList(found));
  }

  private Optional<Size> group(VolumeGroup group) {
    Optional<Extents> total =
        all(group)
            .map(
                devices ->
                    devices.stream()
                        .map(device -> Extents.ofDevice(device, Extents.DATA_START))
                        .reduce(Extents.NONE, Extents::plus));
    List<Layer> inIt =
        cluster.above(group).stream()
            .filter(layer -> cluster.nodesOf(layer).contains(node))
            .toList();
    total.ifPresent(all -> divisions.put(group.name(), VgLayout.of(all, inIt)));
    return total.map(Extents::size);
  }

  private Optional<Size> volume(Layer volume, VolumeSize declared) {
    return part(volume)
        .map(part -> part.data().size())
        .or(
            () ->
                switch (declared) {
                  case VolumeSize.Absolute(var size) -> Optional.of(Extents.holding(size).size());
                  case VolumeSize.Share _ -> Optional.empty();
                });
  }
}
