package io.cairn.engine.lvm.state;

import io.cairn.graph.Cache;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * The cache attached to a volume (lvmcache(7)).
 *
 * <pre>
 * cachedlv                         cache        has the volume's name
 *   cachedlv+cache_cpool           cache-pool   the cache pool
 *     cachedlv+cache_cpool_cdata   linear       on the fast device
 *     cachedlv+cache_cpool_cmeta   linear
 *   cachedlv_corig                 linear       on the slow device
 *
 * cachedlv                         writecache
 *   cachedlv+cache_cvol            linear       on the fast device
 *   cachedlv_wcorig                linear       on the slow device
 * </pre>
 *
 * @param pool the cache pool or cache volume
 */
public record AttachedCache(Lv volume, String pool, CacheGeometry shape) {

  /** The volume's cache; empty if it has none. */
  public static Optional<AttachedCache> of(Lv volume, LvmFacts facts) {
    return switch (volume.type()) {
      case "cache" -> of(volume, Cache.Kind.DM_CACHE, facts);
      case "writecache" -> of(volume, Cache.Kind.DM_WRITECACHE, facts);
      default -> Optional.empty();
    };
  }

  private static Optional<AttachedCache> of(Lv volume, Cache.Kind kind, LvmFacts facts) {
    return volume
        .pool()
        .map(
            pool ->
                new AttachedCache(
                    volume, pool, CacheGeometry.of(kind, volume.group(), pool, facts)));
  }

  /** Whether Cairn created the cache, rather than an administrator. */
  public boolean isOurs() {
    String made = nameBeforeAttach(volume.name());
    // LVM adds the suffix when it attaches the cache
    return pool.equals(
        switch (shape.kind()) {
          case DM_CACHE -> made + "_cpool";
          case DM_WRITECACHE -> made + "_cvol";
        });
  }

  /** The amount of dirty data; empty if LVM does not report it. */
  public Optional<Size> dirty() {
    return switch (shape.kind()) {
      case DM_CACHE ->
          volume
              .cache()
              .flatMap(use -> volume.chunk().map(chunk -> new Size(use.dirty() * chunk.bytes())));
      case DM_WRITECACHE -> volume.writecache().map(Lv.WritecacheUse::held);
    };
  }

  /** Whether LVM reports another cache mode; it reports none for an inactive cache. */
  public boolean isOtherThan(Cache.Mode mode) {
    return switch (shape.kind()) {
      case DM_CACHE ->
          volume.cache().filter(use -> !use.mode().equalsIgnoreCase(mode.name())).isPresent();
      case DM_WRITECACHE -> mode != Cache.Mode.WRITEBACK;
    };
  }

  /** Whether the cache is in cleaner mode, as after an interrupted detach. */
  public boolean isCleaning() {
    return switch (shape.kind()) {
      case DM_CACHE -> volume.cache().filter(use -> use.policy().equals("cleaner")).isPresent();
      case DM_WRITECACHE -> volume.writecache().filter(Lv.WritecacheUse::isCleaning).isPresent();
    };
  }

  /** The cache type and mode, as in {@code cache writeback}. */
  public String inWords() {
    return switch (shape.kind()) {
      case DM_CACHE -> "cache " + volume.cache().map(Lv.CacheUse::mode).orElse("of unknown mode");
      case DM_WRITECACHE -> "writecache";
    };
  }

  /** The name of a volume's cache until it is attached; no layer name can contain the plus sign. */
  public static String nameBeforeAttach(LogicalVolume volume) {
    return nameBeforeAttach(volume.name().text());
  }

  /** The name of a cache until it is attached, given the name of its volume. */
  public static String nameBeforeAttach(String volume) {
    return volume + "+cache";
  }
}
