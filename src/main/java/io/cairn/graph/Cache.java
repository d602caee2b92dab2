package io.cairn.graph;

import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * The cache of a volume on a faster device (lvmcache(7)).
 *
 * @param on the physical volumes of the same group that hold it
 * @param size its capacity
 * @param metadata the metadata size, derived from the size if omitted; only dm-cache has separate
 *     metadata
 * @param mode the cache mode
 * @param kind the kernel target
 */
public record Cache(Below on, Size size, Optional<Size> metadata, Mode mode, Kind kind) {
  /** Rejects settings that the kernel's dm-writecache does not support. */
  public Cache {
    if (kind == Kind.DM_WRITECACHE && (mode != Mode.WRITEBACK || metadata.isPresent())) {
      throw new IllegalArgumentException(
          "dm-writecache is always writeback, and has no metadata volume");
    }
  }

  /** The cache mode, which determines when a write completes (lvmcache(7), {@code --cachemode}). */
  public enum Mode {
    /** A write completes on the slow device too, so losing the cache loses no data. */
    WRITETHROUGH,
    /** A write completes in the cache, so losing the cache loses its dirty blocks. */
    WRITEBACK
  }

  /** The device-mapper target that implements the cache. */
  public enum Kind {
    /** Caches frequently read and written blocks ({@code --type cache}). */
    DM_CACHE,
    /** Caches only writes ({@code --type writecache}). */
    DM_WRITECACHE
  }
}
