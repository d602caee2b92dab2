package io.cairn.cluster.grammar;

/**
 * The patterns that several {@link TextRule}s share. Those for addresses are stricter than Java,
 * which accepts 10.1 and 010.0.0.1.
 */
final class Patterns {
  static final String PERCENT = "(?:[1-9][0-9]?|100) ?%";
  static final String SIZE = "[0-9]{1,15}(?:\\.[0-9]{1,6})? ?[KMGTPkmgtp](?:[Ii][Bb]?)?";
  static final String BYTE = "(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  static final String IPV4 = BYTE + "(?:\\." + BYTE + "){3}";
  static final String ADDRESS = "(?:" + IPV4 + "|[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:.]{1,45})";
  static final String PORT =
      "[1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]";
  static final String HOST = "(?:[A-Za-z0-9][A-Za-z0-9.-]*|\\[[0-9A-Fa-f:]+\\])";

  /** A folded block of YAML ends with a line break. */
  static final String LINE = "[^\\u0000-\\u001f\\u007f]+\\n?";

  /** One line, or a script whose first line names its interpreter. */
  static final String COMMAND =
      "(?:"
          + LINE
          + "|#! */[^\\u0000-\\u001f\\u007f]+\\n[ \\t\\n]*[^\\u0000-\\u0020\\u007f][^\\u0000-\\u0008\\u000b-\\u001f\\u007f]*)";

  static final String PATH = "(?!(?:.*/)?\\.{1,2}(?:/|$))[A-Za-z0-9_.+@-]+(?:/[A-Za-z0-9_.+@-]+)*";
  static final String USER = "[A-Za-z_][A-Za-z0-9_.-]*@";
  static final String REMOTE_PATH = "(?:/|(?:\\./)?(?!-))" + PATH;
  static final String SFTP =
      "sftp://(?:"
          + USER
          + ")?"
          + HOST
          + "(?::(?:"
          + PORT
          + "))?/"
          + REMOTE_PATH
          + "|(?:sftp:(?:"
          + USER
          + ")?|"
          + USER
          + ")"
          + HOST
          + ":"
          + REMOTE_PATH;

  /** Without a scheme the host needs a dot or a port: s3://bucket/prefix names no server. */
  static final String S3 =
      "s3:(?:https?://|(?://)?(?=[^/]*[.:]))"
          + HOST
          + "(?::[1-9][0-9]{0,4})?"
          + "/[a-z0-9][a-z0-9.-]{2,62}(?:/[A-Za-z0-9_+@-][A-Za-z0-9_.+@-]*)*";

  static final String REST =
      "rest:https?://(?:[A-Za-z0-9_][A-Za-z0-9_.-]*@)?"
          + HOST
          + "(?::(?:"
          + PORT
          + "))?(?:/"
          + PATH
          + ")?";

  static final String TIME =
      "(?:[01]?[0-9]|2[0-3]|\\*)(?:[,./][0-9,./]+)?:(?:[0-5]?[0-9]|\\*)(?:[,./][0-9,./]+)?"
          + "(?::[0-5]?[0-9])?";
  static final String DATE = "(?:\\*-)?[0-9*,./]+[-~][0-9*,./]+";
  static final String WEEKDAYS = "(?:[Mm][Oo]|[Tt][UuHh]|[Ww][Ee]|[Ff][Rr]|[Ss][AaUu])[A-Za-z,.-]+";
  static final String SCHEDULE =
      "(?:[0-9]{1,4} ?)?(?:m|mins?|minutes?|h|hrs?|hours?|d|days?|w|weeks?)"
          + "|@(?:hourly|daily|midnight|weekly|monthly|yearly|annually)"
          + "|(?:[0-9*][0-9*,/-]* +){3}[A-Za-z0-9*,/-]+ +[A-Za-z0-9*,/-]+"
          + "|(?:[A-Za-z]+(?:ly|LY)|%1$s(?: +%2$s)?(?: +%3$s)?|%2$s(?: +%3$s)?|%3$s(?:, *%3$s)*)"
              .formatted(WEEKDAYS, DATE, TIME)
          + "(?: +[A-Z][A-Za-z0-9_/+-]+)?";

  /** A prefix length or, as interfaces(5) has it, a netmask. */
  static final String LENGTH = "(?:[0-9]{1,3}|" + BYTE + "(?:\\." + BYTE + "){3})";

  /** An absolute path without . and .. in it. Other products put spaces and umlauts in names. */
  private static final String ANY_PATH =
      "(?!.*/\\.{0,2}(?:/|$))/[^\\u0000-\\u001f\\u007f-\\u009f\\u2028\\u2029]+";

  static final String DISK_FILE =
      ANY_PATH
          + "\\.(?:qcow2|raw|img|vmdk|vhdx|QCOW2|RAW|IMG|VMDK|VHDX|(?:ova|OVA)/[^\\u0000-\\u001f\\u007f-\\u009f\\u2028\\u2029]+)";

  static final String ISO_FILE = ANY_PATH + "\\.(?:iso|ISO)";

  private Patterns() {}
}
