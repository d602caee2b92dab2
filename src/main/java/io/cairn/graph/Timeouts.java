package io.cairn.graph;

import java.time.Duration;
import java.util.Optional;

/** The keys {@code start-timeout} and {@code stop-timeout}, as far as they are declared. */
public record Timeouts(Optional<Duration> start, Optional<Duration> stop) {
  public static final Timeouts UNDECLARED = new Timeouts(Optional.empty(), Optional.empty());

  /** Parses a duration from {@code 10s} to {@code 12h}; empty for anything else. */
  public static Optional<Duration> parse(String text) {
    return Readiness.parseTimeout(text, Duration.ofHours(12));
  }
}
