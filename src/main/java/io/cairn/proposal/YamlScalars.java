package io.cairn.proposal;

import java.util.List;
import java.util.regex.Pattern;

/** The quoting of YAML scalars. */
final class YamlScalars {
  /** Control characters and line separators, which YAML refuses or takes for line breaks. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\ufeff\\ufffe\\uffff]");

  private YamlScalars() {}

  /** The text as a comment of one line. */
  static String comment(String text) {
    return UNPRINTABLE.matcher(text).replaceAll(" ");
  }

  /** The key with its list; nothing for an empty one. */
  static String list(String key, List<String> values) {
    return values.isEmpty() ? "" : key + ": " + values.stream().map(YamlScalars::text).toList();
  }

  /** Quotes the text if YAML could read it as anything but that string. */
  static String text(String text) {
    return text.matches("(?!(?i:true|false|yes|no|on|off|null)$)/?[A-Za-z0-9][A-Za-z0-9@._/-]*")
            && !text.matches("[0-9]+(\\.[0-9]*)?")
        ? text
        : "\"" + comment(text).replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
