package io.cairn.cluster.yaml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;

/** A limit on the values that YAML aliases expand to: nested aliases grow exponentially. */
public final class AliasExpansion {
  /** About as many as a file of the largest size could spell out. */
  static final long MOST = 1_000_000;

  private record Open(Optional<Anchor> anchor, long valuesBefore) {}

  private final Deque<Open> open = new ArrayDeque<>();
  private final Map<Anchor, Long> sizes = new HashMap<>();
  private long values;
  private long copied;

  /** Consumes the next event; false once the aliases exceed the limit. */
  public boolean admits(Event event) {
    switch (event) {
      case AliasEvent alias -> {
        long size = sizes.getOrDefault(alias.getAlias(), 1L);
        values += size;
        copied += size;
      }
      case CollectionStartEvent start -> open.push(new Open(start.getAnchor(), values++));
      case CollectionEndEvent _ -> {
        Open ended = open.pop();
        ended.anchor().ifPresent(anchor -> sizes.put(anchor, values - ended.valuesBefore()));
      }
      default -> values++;
    }
    return copied <= MOST;
  }
}
