package io.cairn.view;

import io.cairn.graph.Below;
import io.cairn.graph.Cache;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.Service;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.storage.AutoExtend;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Short descriptions of layers. */
public final class LayerWords {
  private LayerWords() {}

  /** As in {@code drbd over /dev/disk/by-id/virtio-store1}. */
  public static String typeAndPlace(Layer layer, Cluster cluster) {
    String over =
        cluster.nodesOf(layer).stream()
            .flatMap(node -> cluster.allBelow(layer, node).stream())
            .map(Below.Backing::text)
            .distinct()
            .collect(Collectors.joining(", "));
    return (layer.isExisting() ? "existing " : "")
        + layer.typeName()
        + (over.isEmpty() ? "" : " over " + over);
  }

  /**
   * The layer's key facts, as in {@code /srv/store1}, {@code 80% = 8 GiB} or {@code 10.1.0.20/24}.
   *
   * @param size its size, if known
   */
  public static List<String> facts(Layer layer, Optional<Size> size) {
    return switch (layer) {
      case LogicalVolume volume -> List.of(sized(volume.size(), size));
      case ThinPool pool -> List.of(sized(pool.size(), size));
      case ThinVolume volume -> List.of(volume.size().toString());
      case Drbd drbd -> List.of("protocol " + drbd.options().protocol());
      case FileSystem fileSystem -> List.of(fileSystem.mount());
      case TopLayer top -> top.label().stream().toList();
      case ExistingLayer _, Partition _, Raid _, Luks _, VolumeGroup _ ->
          size.map(Size::toString).stream().toList();
    };
  }

  /** Further declared properties, as in {@code cache of 4 GiB on ssd}. */
  public static List<String> more(Layer layer) {
    return Stream.concat(
            properties(layer).stream(),
            layer.snapshots().stream().map(schedule -> "snapshots " + schedule))
        .toList();
  }

  /** As in {@code cache of 4 GiB on ssd, writethrough}; empty without a cache. */
  public static Optional<String> cache(Layer layer) {
    return layer instanceof LogicalVolume volume
        ? volume.cache().map(LayerWords::cache)
        : Optional.empty();
  }

  private static List<String> properties(Layer layer) {
    return switch (layer) {
      case LogicalVolume volume ->
          Stream.of(volume.on().map(LayerWords::on), volume.cache().map(LayerWords::cache))
              .flatMap(Optional::stream)
              .toList();
      case ThinPool pool ->
          Stream.of(
                  pool.on().map(LayerWords::on),
                  Optional.of(pool.autoExtend())
                      .filter(AutoExtend::isOn)
                      .map(extend -> "grows at " + extend.at() + " by " + extend.by()))
              .flatMap(Optional::stream)
              .toList();
      case TopLayer top ->
          Stream.concat(
                  top.properties().stream(),
                  top.yields().map(first -> "yields to " + first).stream())
              .toList();
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          VolumeGroup _,
          ThinVolume _,
          Drbd _,
          FileSystem _ ->
          List.of();
    };
  }

  private static String on(Below below) {
    return "on "
        + below.parts().stream().map(Below.Backing::text).collect(Collectors.joining(", "));
  }

  private static String cache(Cache cache) {
    String kind =
        switch (cache.kind()) {
          case DM_CACHE -> "cache of ";
          case DM_WRITECACHE -> "write cache, ";
        };
    return kind
        + cache.size()
        + " "
        + on(cache.on())
        + ", "
        + cache.mode().name().toLowerCase(Locale.ROOT);
  }

  private static String sized(VolumeSize declared, Optional<Size> size) {
    return switch (declared) {
      case VolumeSize.Absolute _ -> size.map(Size::toString).orElseGet(declared::toString);
      case VolumeSize.Share _ -> declared + size.map(known -> " = " + known).orElse("");
    };
  }

  /** The words for what is below a layer that has no {@code over}. */
  public static String withoutBacking(Layer layer) {
    return layer instanceof Service ? "no storage" : "existing devices";
  }
}
