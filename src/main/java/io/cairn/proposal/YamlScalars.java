package io.cairn.proposal;

/** The quoting of YAML scalars. */
final class YamlScalars {
  private YamlScalars() {}

  /** Quotes the text if YAML could read it as anything but that string. */
  static String text(String text) {
    return text.matches("(?!(?i:true|false|yes|no|on|off|null)$)/?[A-Za-z0-9][A-Za-z0-9@._/-]*")
            && !text.matches("[0-9]+(\\.[0-9]*)?")
        ? text
        : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
  }
}
