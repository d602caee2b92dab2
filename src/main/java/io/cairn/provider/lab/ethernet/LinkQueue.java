package io.cairn.provider.lab.ethernet;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** One direction of a link, which delays or drops frames but never reorders them. */
final class LinkQueue {
  // the queue limit of a rate-limited link; further frames are dropped, as by a router
  private static final Duration MOST_WAITING = Duration.ofMillis(500);

  private final RandomGenerator chance;
  private long freeAt;

  LinkQueue(RandomGenerator chance) {
    this.chance = chance;
  }

  /**
   * Enqueues a frame.
   *
   * @param now a monotonic time in nanoseconds
   * @return the frame's delay; empty if it is dropped
   */
  synchronized Optional<Duration> take(int bytes, LinkState state, long now) {
    return switch (state) {
      case LinkState.Up _ -> Optional.of(Duration.ZERO);
      case LinkState.Cut _ -> Optional.empty();
      case LinkState.Slow slow -> take(bytes, slow, now);
    };
  }

  private Optional<Duration> take(int bytes, LinkState.Slow slow, long now) {
    if (chance.nextDouble(100) < slow.loss()) {
      return Optional.empty();
    }
    if (slow.rate().isEmpty()) {
      return Optional.of(slow.delay());
    }
    long begins = freeAt - now > 0 ? freeAt : now;
    if (begins - now > MOST_WAITING.toNanos()) {
      return Optional.empty();
    }
    // bits divided by Mbit/s give microseconds
    freeAt = begins + bytes * 8_000L / slow.rate().getAsInt();
    return Optional.of(slow.delay().plusNanos(freeAt - now));
  }
}
