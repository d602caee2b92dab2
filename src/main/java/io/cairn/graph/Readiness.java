package io.cairn.graph;

import io.cairn.graph.net.Endpoint;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The readiness check of a service, container or VM: the keys {@code ready} and {@code
 * ready-timeout}.
 *
 * @param text a port number, a URL or a shell command
 * @param timeout how long the check may fail before the layer counts as failed
 */
public record Readiness(String text, Duration timeout) {
  /** The default of {@code ready-timeout}. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  private static final Pattern TIMEOUT = Pattern.compile("([1-9][0-9]{0,4})(s|m|min|h)");

  /** Half a check, which would be run as a command and fail only after minutes. */
  private static final Pattern NO_COMMAND =
      Pattern.compile(
          "(?i:yes|no|on|off|none|auto|port|ping|localhost|(?:tcp|udp)(?:/\\d+)?|\\d+/udp)|[0-9.]+|(?:GET|HEAD) /\\S*");

  /** The minimum timeout: a single check may take this long. */
  private static final Duration SHORTEST = Duration.ofSeconds(10);

  private static final Duration LONGEST = Duration.ofHours(1);

  /** Whether the text is a port, a valid URL, or a command. */
  public static boolean isValid(String text) {
    if (text.matches("\\d{1,5}")) {
      return Integer.parseInt(text) <= 65_535;
    }
    return Endpoint.parse(text).isPresent()
        || !(Endpoint.looksLikeUrl(text) || NO_COMMAND.matcher(text).matches());
  }

  /** Parses a duration from {@code 10s} to {@code 1h}; empty for anything else. */
  public static Optional<Duration> parseTimeout(String text) {
    return parseTimeout(text, LONGEST);
  }

  static Optional<Duration> parseTimeout(String text, Duration longest) {
    Matcher matcher = TIMEOUT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    long count = Long.parseLong(matcher.group(1));
    Duration timeout =
        switch (matcher.group(2)) {
          case "s" -> Duration.ofSeconds(count);
          case "h" -> Duration.ofHours(count);
          default -> Duration.ofMinutes(count);
        };
    return Optional.of(timeout)
        .filter(_ -> timeout.compareTo(SHORTEST) >= 0 && timeout.compareTo(longest) <= 0);
  }

  /** The port or URL; empty for a command. */
  public Optional<Endpoint> endpoint() {
    return Endpoint.parse(text);
  }
}
