package io.cairn.shell;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A filter that makes a node's output safe to show. Part of it comes from containers and services,
 * and a terminal obeys the control characters in it (ECMA-48: C0, and C1 from U+0080 to U+009F).
 */
public final class Printable {
  private static final Pattern IN_TEXT = Pattern.compile("[\\p{Cc}&&[^\\t\\n]]");
  private static final Pattern IN_LINE = Pattern.compile("[\\p{Cc}&&[^\\t]]");

  private Printable() {}

  /**
   * Keeps tabs and line breaks, including carriage returns as newlines; ESC becomes {@code \x1b}.
   */
  public static String text(String printed) {
    return escape(IN_TEXT, printed.replace("\r\n", "\n").replace('\r', '\n'));
  }

  /** Keeps only tabs. */
  public static String line(String printed) {
    return escape(IN_LINE, printed.stripTrailing());
  }

  /** Both outputs as {@link #text}. */
  public static Reply reply(Reply reply) {
    return new Reply(reply.exit(), text(reply.out()), text(reply.err()));
  }

  private static String escape(Pattern controls, String printed) {
    return controls
        .matcher(printed)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    "\\x" + HexFormat.of().toHexDigits((byte) found.group().charAt(0))));
  }
}
