package io.cairn.protect;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/** Where the source gets the space for DRBD's metadata. */
sealed interface MetadataPlace {
  /** Behind the file system, in extents that are added to its logical volume. */
  record Appended(LayerName group, LogicalVolume volume) implements MetadataPlace {
    /** The size of the volume with the metadata. */
    Size size() {
      return Extents.holding(volume.fixedSize().orElseThrow()).size();
    }

    Optional<Lv> in(NodeFacts facts) {
      return LvmFacts.of(facts).volume(group, volume.name().text());
    }
  }

  /**
   * Likewise, but the file names the volume by its path: a layer has its volume's name, which a
   * group has taken.
   *
   * @param size with the metadata: that of the peer's volume
   */
  record AppendedByPath(Size size) implements MetadataPlace {}

  /** On another device. The file names both devices by their paths, so no engine changes them. */
  record Separate(ExternalMetadata metadata) implements MetadataPlace {}

  /** The size to which the volume is extended; empty with external metadata. */
  default Optional<Size> extendedSize() {
    return switch (this) {
      case Appended it -> Optional.of(it.size());
      case AppendedByPath(var size) -> Optional.of(size);
      case Separate _ -> Optional.empty();
    };
  }

  /** Empty if the resource has none of these shapes. */
  static Optional<MetadataPlace> of(Drbd resource, NodeName source, Cluster cluster) {
    if (resource.metadata().isPresent()) {
      return cluster.occupied(resource, source).stream().allMatch(Below.OnDisk.class::isInstance)
          ? ExternalMetadata.of(resource, source, cluster).map(Separate::new)
          : Optional.empty();
    }
    if (cluster.below(resource, source) instanceof Below.OnDisk(var path)
        && path.text().startsWith("/dev/mapper/")) {
      return cluster.lowerLayers(resource).stream()
          .filter(LogicalVolume.class::isInstance)
          .flatMap(lower -> ((LogicalVolume) lower).fixedSize().stream())
          .findFirst()
          .map(size -> new AppendedByPath(Extents.holding(size).size()));
    }
    return cluster.below(resource, source) instanceof Below.OnLayer(var lower)
            && cluster.layer(lower) instanceof LogicalVolume volume
            && volume.fixedSize().isPresent()
        ? Optional.of(new Appended(new LayerName(cluster.below(volume, source).text()), volume))
        : Optional.empty();
  }
}
