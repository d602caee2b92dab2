package io.cairn.engine.lvm.state;

import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Mobility;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The declared layers in one volume group.
 *
 * @param node limits them to that node; empty for all nodes
 */
public record VgLayers(VolumeGroup group, Cluster cluster, Optional<NodeName> node) {
  public VgLayers(VolumeGroup group, Cluster cluster) {
    this(group, cluster, Optional.empty());
  }

  /** These layers without the volumes that are declared only for other nodes. */
  public VgLayers at(NodeName there) {
    return new VgLayers(group, cluster, Optional.of(there));
  }

  private <T extends Layer> List<T> over(Layer layer, Class<T> type) {
    return only(
        type,
        cluster.above(layer).stream()
            .filter(above -> node.filter(n -> !cluster.nodesOf(above).contains(n)).isEmpty()));
  }

  /** The groups of the whole cluster, from the bottom up. */
  public static List<VolumeGroup> all(Cluster cluster) {
    return only(VolumeGroup.class, cluster.bottomUp().stream());
  }

  /** The groups that are on that node, from the bottom up. */
  public static List<VolumeGroup> on(Cluster cluster, NodeName node) {
    return only(VolumeGroup.class, cluster.bottomUpOn(node).stream());
  }

  /** The group of that volume, pool or thin volume. */
  public static VgLayers of(Layer layer, Cluster cluster) {
    Layer at = layer;
    while (!(at instanceof VolumeGroup)) {
      at = cluster.lowerLayers(at).getFirst();
    }
    return new VgLayers((VolumeGroup) at, cluster);
  }

  public LayerName name() {
    return group.name();
  }

  public List<LogicalVolume> volumes() {
    return over(group, LogicalVolume.class);
  }

  public List<ThinPool> pools() {
    return over(group, ThinPool.class);
  }

  /** The thin volumes of all pools in the volume group. */
  public List<ThinVolume> thinVolumes() {
    return pools().stream().flatMap(pool -> thinVolumes(pool).stream()).toList();
  }

  public List<ThinVolume> thinVolumes(ThinPool pool) {
    return over(pool, ThinVolume.class);
  }

  /** All volumes, pools and thin volumes of the group, from the bottom up. */
  public List<InVolumeGroup> all() {
    return Stream.<List<? extends InVolumeGroup>>of(volumes(), pools(), thinVolumes())
        .<InVolumeGroup>flatMap(List::stream)
        .toList();
  }

  /** Whether the group is the administrator's, so that only the volumes are Cairn's. */
  public boolean isExisting() {
    return group.isExisting();
  }

  /** The arrays that Cairn creates and adds to an existing group; none for a group of its own. */
  public List<Below.Backing> addedArrays(NodeName on) {
    return cluster.allBelow(group, on).stream()
        .filter(
            backing ->
                isExisting()
                    && backing instanceof Below.OnLayer(var lower)
                    && cluster.layer(lower) instanceof Raid)
        .toList();
  }

  /**
   * Whether Cairn may change or remove the group itself: it has the cluster's tag, and is not
   * declared as existing.
   */
  public boolean isManaged(LvmFacts facts) {
    String tag = SnapshotTags.cluster(cluster.name());
    return !isExisting() && facts.group(name()).filter(vg -> vg.tags().contains(tag)).isPresent();
  }

  /** Whether Cairn may change its own volumes in the group. */
  public boolean isUsable(LvmFacts facts) {
    return isExisting() ? facts.group(name()).isPresent() : isManaged(facts);
  }

  /** Whether the volume may be Cairn's: in an existing group only the tag proves that. */
  public boolean mayOwn(Lv volume) {
    return !isExisting() || volume.tags().contains(SnapshotTags.cluster(cluster.name()));
  }

  /** Whether the group is backed by a replicated resource, and follows its primary. */
  public boolean isReplicated() {
    return !(cluster.mobility(group) instanceof Mobility.Fixed);
  }

  private static <T extends Layer> List<T> only(Class<T> type, Stream<Layer> layers) {
    return layers.filter(type::isInstance).map(type::cast).toList();
  }
}
