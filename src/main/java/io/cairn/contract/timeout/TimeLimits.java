package io.cairn.contract.timeout;

import io.cairn.graph.ComposeApp;
import io.cairn.graph.Guest;
import io.cairn.graph.Service;
import io.cairn.graph.Timed;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits of one workload in seconds, with their defaults. A service's own unit may end a phase
 * earlier, unless the cluster file declares that phase's limit.
 *
 * @param start until the unit is active
 * @param firstAnswer from then until {@code ready} answers
 * @param stop for a clean shutdown
 * @param unitStop until the unit is inactive: a guest's unit has to power the guest off first
 */
public record TimeLimits(long start, long firstAnswer, long stop, long unitStop) {
  /** Above the 90 s that systemd gives each of the guest's services (systemd-system.conf(5)). */
  public static final long GUEST_STOP = 120;

  public static final long FIRST_ANSWER = 300;

  /** The wait for a workload that reports that it is recovering or migrating its data. */
  public static final long RECOVERY = 3600;

  /** The cap on a unit's own limits. MariaDB has as much (support-files/mariadb.service.in). */
  private static final long CAP = 900;

  public static TimeLimits of(Timed layer) {
    Optional<Long> start = layer.timeouts().start().map(Duration::toSeconds);
    long tolerance = layer.ready().map(ready -> ready.timeout().toSeconds()).orElse(0L);
    long firstAnswer = Math.max(start.orElse(FIRST_ANSWER), tolerance);
    long stop =
        layer
            .timeouts()
            .stop()
            .map(Duration::toSeconds)
            .orElse(layer instanceof Guest ? GUEST_STOP : CAP);
    return switch (layer) {
      case Service _ ->
          new TimeLimits(start.orElse(Math.max(CAP, tolerance)), firstAnswer, stop, stop);
      case ComposeApp _ ->
          new TimeLimits(start.orElse(Math.max(RECOVERY, 2 * tolerance)), firstAnswer, stop, stop);
      case Guest _ ->
          new TimeLimits(Math.max(FIRST_ANSWER, start.orElse(0L)), firstAnswer, stop, stop + 60);
    };
  }
}
