package io.cairn.engine.drbd.state;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The time up to which a replica is known to have its peer's writes. Later writes may be only on
 * the peer, although this replica calls itself up to date.
 *
 * @param at by the node's clock, in the journal's format
 * @param ago the time from then to the probe
 */
public record LastContact(String at, Duration ago, End end) {
  /** journalctl prints the offset with or without a colon, depending on its version. */
  private static final DateTimeFormatter SHORT_ISO =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss[XXX][XX]", Locale.ROOT);

  /** What ended at that time. */
  public enum End {
    /** The node lost the connection, or its disk. */
    REPLICATION,
    /** The log of an earlier boot, whose last entries a crash may have lost. */
    LOG
  }

  static LastContact of(String at, Instant now, End end) {
    Duration ago = Duration.between(parse(at), now);
    return new LastContact(at, ago.isNegative() ? Duration.ZERO : ago, end);
  }

  /** The time of {@link #at}. */
  public Instant time() {
    return parse(at);
  }

  private static Instant parse(String at) {
    return OffsetDateTime.parse(at, SHORT_ISO).toInstant();
  }
}
