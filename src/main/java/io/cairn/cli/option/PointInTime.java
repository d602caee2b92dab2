package io.cairn.cli.option;

import io.cairn.app.port.UserException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of {@code --since} and {@code --until}: an age, or a time in UTC. */
public final class PointInTime {
  private static final Pattern AGE =
      Pattern.compile("-?(\\d{1,4}) ?(s|sec|seconds?|m|min|minutes?|h|hours?|d|days?)( ago)?");
  private static final Pattern TIME =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[ t](\\d\\d:\\d\\d(?::[\\d.]+)?))?(?:z| utc)?");

  private PointInTime() {}

  /** Throws a {@link UserException} that names the option and the accepted forms. */
  public static Instant parse(String option, String text, Instant now) {
    String typed = text.strip().toLowerCase(Locale.ROOT);
    Matcher age = AGE.matcher(typed);
    // in systemd.time(7), M is a month
    if (age.matches() && !text.contains("M")) {
      return now.minus(unit(age.group(2)).multipliedBy(Long.parseLong(age.group(1))));
    }
    Matcher time = TIME.matcher(typed);
    try {
      if (time.matches()) {
        String clock = time.group(2) == null ? "00:00" : time.group(2);
        return LocalDateTime.parse(time.group(1) + "T" + clock).toInstant(ZoneOffset.UTC);
      }
    } catch (DateTimeParseException e) {
      throw new UserException("%s: there is no such time as '%s'.".formatted(option, text), e);
    }
    throw new UserException(
        "%s takes an age such as 30m, 2h or 7d, or a time in UTC such as '2026-01-05 03:00'; not '%s'."
            .formatted(option, text));
  }

  private static Duration unit(String word) {
    return switch (word.charAt(0)) {
      case 's' -> Duration.ofSeconds(1);
      case 'm' -> Duration.ofMinutes(1);
      case 'h' -> Duration.ofHours(1);
      default -> Duration.ofDays(1);
    };
  }
}
