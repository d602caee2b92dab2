package io.cairn.cluster.grammar;

import io.cairn.graph.unit.Size;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suggested corrections for invalid values; each can be pasted into the file. */
final class TypoSuggestions {
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,12})(?:[.,](\\d{1,6}))?");

  /** A trailing B can mean 1000 or 1024, so the suggestion offers the binary spelling. */
  private static final Pattern SIZE =
      Pattern.compile(NUMBER.pattern() + "\\s*([KMGTP])(B|bytes?)?", Pattern.CASE_INSENSITIVE);

  /** Up to this value, a bare memory size is taken for GiB: nothing runs in so few MiB. */
  private static final BigDecimal MOST_GIBIBYTES = BigDecimal.valueOf(16);

  /**
   * From the first value on, a bare memory size is taken for MiB; from the second on, for bytes.
   */
  private static final BigDecimal LEAST_MEBIBYTES = BigDecimal.valueOf(128);

  private static final BigDecimal LEAST_BYTES = BigDecimal.valueOf(1 << 22);

  /** The unit types other than services (systemd.unit(5)). */
  static final String OTHER_UNITS =
      "socket|timer|path|target|mount|automount|swap|device|slice|scope";

  private TypoSuggestions() {}

  /** The corrected text; empty if there is no plausible correction. */
  static String meant(String text, TextRule rule, String key) {
    return switch (rule) {
      case SIZE -> size(text, key);
      case VOLUME_SIZE ->
          first(TextRule.PERCENT, text + "%").isEmpty()
              ? size(text, key)
              : text + "%, " + size(text, key);
      case IMAGE, DISK_IMAGE, DISK_OR_INSTALLER ->
          first(rule, text.replaceFirst("[:\\s-]+", "/").toLowerCase(Locale.ROOT));
      case MOUNT, LOCAL_DATA -> first(rule, "/" + text);
      case SMB_USER -> first(rule, text.toLowerCase(Locale.ROOT));
      case EXPORT_PATH ->
          text.startsWith("/") ? first(rule, text.replaceFirst(".*/(?=.)", "")) : "";
      case PERCENT -> first(rule, text + "%");
      case TIMER_UNIT -> first(rule, text.replaceFirst("\\.(?:service|timer)$", "") + ".timer");
      case SCHEDULE -> ScheduleSuggestions.meant(text);
      case ADDRESS -> first(rule, text.replaceFirst("^(?:([0-9.]+)|\\[(.+)])(?::\\d+)?$", "$1$2"));
      case UNIT -> first(rule, service(text));
      case BACKUP_PLACE -> text.contains("://") ? "" : first(rule, "sftp:" + text);
      default -> "";
    };
  }

  private static String service(String text) {
    if (text.matches("ocf:.*|.*\\.(?!socket|path)(?:" + OTHER_UNITS + ")")) {
      return "";
    }
    return text.replaceFirst("^(?:lsb|systemd|service):", "")
            .replaceFirst("(?i)\\.(?:socket|path|ser[a-z]*)?$", "")
        + ".service";
  }

  private static String first(TextRule rule, String guess) {
    return rule.accepts(guess) ? guess : "";
  }

  private static String size(String text, String key) {
    Matcher withUnit = SIZE.matcher(text);
    if (withUnit.matches()) {
      String size = number(withUnit) + withUnit.group(3).toUpperCase(Locale.ROOT);
      return Size.parse(size)
          .map(binary -> withUnit.group(4) == null ? size : size + " (= " + binary + ")")
          .orElse("");
    }
    Matcher alone = NUMBER.matcher(text);
    return alone.matches() ? unit(number(alone), key) : "";
  }

  private static String number(Matcher matcher) {
    return matcher.group(1) + Optional.ofNullable(matcher.group(2)).map(f -> "." + f).orElse("");
  }

  /** The number with its unit, or with every plausible unit: a wrong guess could cost a disk. */
  private static String unit(String number, String key) {
    return switch (key) {
      case "memory" -> memory(number);
      case "chunk" -> number + "K";
      case "rate" -> number + "K or " + number + "M, whichever is meant";
      default -> number + "M or " + number + "G, whichever is meant";
    };
  }

  private static String memory(String number) {
    BigDecimal value = new BigDecimal(number);
    if (value.compareTo(MOST_GIBIBYTES) <= 0) {
      return number + "G";
    }
    if (value.compareTo(LEAST_BYTES) >= 0 && value.scale() == 0) {
      return new Size(value.longValueExact()).exactText();
    }
    return value.compareTo(LEAST_MEBIBYTES) >= 0
        ? number + "M"
        : number + "M or " + number + "G, whichever is meant";
  }
}
