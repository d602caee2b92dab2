package io.cairn.cluster.grammar;

import java.util.HexFormat;
import java.util.Locale;

/** The canonical spelling of values that can be written in several ways. */
final class CanonicalSpelling {
  private CanonicalSpelling() {}

  /** The canonical form of a text that the rule accepts. */
  static String usual(TextRule rule, String text) {
    return switch (rule) {
      case MOUNT, LOCAL_DATA -> text.replaceFirst("/$", "");
      case MODE -> "0" + text.substring(text.length() - 3);
      case IQN -> text.matches("(?:IQN|EUI).*") ? text.toLowerCase(Locale.ROOT) : text;
      case COMMAND -> text.replaceFirst("\n\\z", "");
      case READY -> ready(text.replaceFirst("\n\\z", ""));
      case READY_TIMEOUT, LONG_TIMEOUT -> text.replace(" ", "").replaceFirst("(?<=\\d)$", "s");
      // systemctl(1), "Parameter Syntax": .service is the default suffix
      case MAC ->
          HexFormat.ofDelimiter(":")
              .formatHex(HexFormat.of().parseHex(text.replaceAll("[:-]", "")));
      case UUID -> text.toLowerCase(Locale.ROOT);
      case UNIT -> text.endsWith(".service") ? text : text + ".service";
      case IMAGE, DISK_IMAGE, DISK_OR_INSTALLER ->
          text.startsWith("/") || text.matches("[a-z0-9]+/.*")
              ? text
              : text.replaceFirst("[/: -]", "/").toLowerCase(Locale.ROOT);
      case BACKUP_PLACE -> repository(text.replaceFirst("^local:", "").replaceFirst("/$", ""));
      case REDFISH -> text.startsWith("https://") ? text : "https://" + text;
      case FINGERPRINT ->
          text.replaceFirst("(?i)^sha-?256(?: Fingerprint=|:)", "")
              .replaceAll("[: ]", "")
              .toLowerCase(Locale.ROOT);
      default -> text;
    };
  }

  private static String ready(String text) {
    if (text.matches("(?i)(?:tcp|port)[:/ =]+[1-9]\\d{0,4}|[1-9]\\d{0,4}/tcp")
        && !text.contains("//")) {
      return text.replaceAll("\\D", "");
    }
    // mysql and mariadb are commands that test the server, and redis:6379 may name a host
    if (text.matches("(?i)postgres(?:ql)?|redis|valkey|https?(?:[:/]\\d+(?:/\\S*)?)?")) {
      return text.replaceFirst("(?<=[A-Za-z])[:/]", ":").replaceFirst("^[A-Za-z]+", "$0://");
    }
    if (text.matches("(?i)\\d+/(?!(?:tcp|udp)$)\\S*")) {
      return (text.matches("8?443/.*") ? "https://:" : "http://:") + text;
    }
    if (text.matches("(?:localhost|[A-Za-z0-9-]+\\.[A-Za-z0-9.-]+)/\\S*")) {
      return "http://" + text;
    }
    if (text.matches("(?:\\S*:)?\\d+/tcp") && !text.contains("://")) {
      return text.replaceFirst("/tcp$", "");
    }
    return text.matches("[A-Za-z0-9.-]*:\\d+/\\S*") ? "http://" + text : text;
  }

  // without a scheme restic uses HTTPS (internal/backend/s3/config.go)
  private static String repository(String text) {
    if (text.startsWith("s3:")) {
      return text.replaceFirst("^s3:(?!https?://)(?://)?", "s3:https://");
    }
    return text.matches("(?:/|sftp:|rest:).*") ? text : "sftp:" + text;
  }
}
