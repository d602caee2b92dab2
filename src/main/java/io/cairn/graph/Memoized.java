package io.cairn.graph;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A cache of results derived from an immutable value, with the same lifetime as that value. The
 * engines ask the same questions for one layer after another.
 *
 * <p>Each result must be immutable, and a pure function of that value and the key. Concurrent
 * callers may compute it twice.
 */
public final class Memoized {
  private final Map<Key, Object> known = new ConcurrentHashMap<>();

  private record Key(Class<?> type, Object what) {}

  /**
   * The cached result, computed on first use.
   *
   * @param type the result's type
   * @param key its key within that type
   */
  public <T> T of(Class<T> type, Object key, Supplier<T> work) {
    Key about = new Key(type, key);
    Object there = known.get(about);
    if (there == null) {
      // not computeIfAbsent: the supplier may call this method recursively
      there = work.get();
      known.put(about, there);
    }
    return type.cast(there);
  }
}
