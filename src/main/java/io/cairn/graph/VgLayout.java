package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.storage.PoolMetadata;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * The allocation of a volume group's space to its declared volumes.
 *
 * <p>Fixed sizes are allocated first; percentages refer to the rest, and include their metadata.
 * The result depends neither on the order nor on which volumes already exist.
 *
 * @param total the group's size
 * @param parts the allocation of each volume and thin pool
 * @param spare the spare for repairing pool metadata: as large as the largest metadata in the group
 *     (lvmthin(7), pmspare)
 */
public record VgLayout(Extents total, SequencedMap<LayerName, Part> parts, Extents spare) {
  public VgLayout {
    parts = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(parts));
  }

  /**
   * The allocation of one volume or pool.
   *
   * @param data its data
   * @param metadata the metadata of a thin pool
   * @param cache the cache of a volume
   * @param cacheMetadata the metadata of that cache
   */
  public record Part(Extents data, Extents metadata, Extents cache, Extents cacheMetadata) {
    /** The total allocation. */
    public Extents all() {
      return data.plus(metadata).plus(cache).plus(cacheMetadata);
    }

    private Extents largestMetadata() {
      return metadata.compareTo(cacheMetadata) > 0 ? metadata : cacheMetadata;
    }
  }

  /** Allocates the extents to the volumes and thin pools; other layers use no space in a group. */
  public static VgLayout of(Extents total, Collection<Layer> declared) {
    Extents fixed = sum(divided(Extents.NONE, declared));
    Extents spare = Extents.NONE;
    while (true) {
      SequencedMap<LayerName, Part> parts = divided(total.without(fixed).without(spare), declared);
      Extents needed = largestMetadata(parts);
      // percentages depend on the spare, and the spare on their metadata; the loop ends because the
      // spare only grows, and is bounded by the maximum metadata size
      if (needed.compareTo(spare) <= 0) {
        return new VgLayout(total, parts, spare);
      }
      spare = needed;
    }
  }

  /** The allocated extents. */
  public Extents used() {
    return sum(parts).plus(spare);
  }

  /** The free extents, into which thin pools may grow. */
  public Extents left() {
    return total.without(used());
  }

  /** The extents by which the allocations exceed the group. */
  public Extents missing() {
    return used().without(total);
  }

  private static SequencedMap<LayerName, Part> divided(Extents rest, Collection<Layer> declared) {
    SequencedMap<LayerName, Part> parts = new LinkedHashMap<>();
    for (Layer layer : declared) {
      if (layer instanceof LogicalVolume volume) {
        parts.put(volume.name(), part(volume, rest));
      } else if (layer instanceof ThinPool pool) {
        parts.put(pool.name(), part(pool, rest));
      }
    }
    return parts;
  }

  private static Part part(LogicalVolume volume, Extents rest) {
    Extents data = extents(volume.size(), rest);
    return volume
        .cache()
        .map(
            cache ->
                new Part(data, Extents.NONE, Extents.holding(cache.size()), cacheMetadata(cache)))
        .orElseGet(() -> new Part(data, Extents.NONE, Extents.NONE, Extents.NONE));
  }

  private static Extents cacheMetadata(Cache cache) {
    return switch (cache.kind()) {
      case DM_CACHE ->
          Extents.holding(cache.metadata().orElseGet(() -> PoolMetadata.ofCache(cache.size())));
      case DM_WRITECACHE -> Extents.NONE;
    };
  }

  private static Part part(ThinPool pool, Extents rest) {
    Extents size = extents(pool.size(), rest);
    Extents metadata = Extents.holding(pool.metadata().orElseGet(() -> metadata(pool, size)));
    Extents data =
        switch (pool.size()) {
          case VolumeSize.Absolute _ -> size;
          case VolumeSize.Share _ -> size.without(metadata);
        };
    // a pool without data needs no metadata
    boolean isNothing = size.equals(Extents.NONE);
    return new Part(data, isNothing ? Extents.NONE : metadata, Extents.NONE, Extents.NONE);
  }

  private static Size metadata(ThinPool pool, Extents size) {
    Size chunk = pool.chunk().orElseGet(() -> PoolMetadata.chunkOf(size.size()));
    return PoolMetadata.ofThinPool(size.size(), chunk);
  }

  private static Extents extents(VolumeSize size, Extents rest) {
    return switch (size) {
      case VolumeSize.Absolute(var absolute) -> Extents.holding(absolute);
      case VolumeSize.Share(var percent) -> rest.part(percent);
    };
  }

  private static Extents largestMetadata(SequencedMap<LayerName, Part> parts) {
    return parts.values().stream()
        .map(Part::largestMetadata)
        .max(Extents::compareTo)
        .orElse(Extents.NONE);
  }

  private static Extents sum(SequencedMap<LayerName, Part> parts) {
    return parts.values().stream().map(Part::all).reduce(Extents.NONE, Extents::plus);
  }
}
