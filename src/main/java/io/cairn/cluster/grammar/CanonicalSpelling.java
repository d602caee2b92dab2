package io.cairn.cluster.grammar;

import java.util.Locale;

/** The canonical spelling of values that can be written in several ways. */
final class CanonicalSpelling {
  private CanonicalSpelling() {}

  /** The canonical form of a text that the rule accepts. */
  static String usual(TextRule rule, String text) {
    return switch (rule) {
      case MOUNT -> text.replaceFirst("/$", "");
      case MODE -> text.length() == 3 ? "0" + text : text;
      case COMMAND -> text.replaceFirst("\n\\z", "");
      case READY -> ready(text.replaceFirst("\n\\z", ""));
      case READY_TIMEOUT -> text.replace(" ", "").replaceFirst("(?<=\\d)$", "s");
      // systemctl(1), "Parameter Syntax": .service is the default suffix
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
