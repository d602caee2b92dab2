package io.cairn.engine.lvm.state;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One pattern of LVM's filter, as in {@code r|^/dev/sda$|} (lvm.conf(5), {@code devices/filter}).
 *
 * @param text as written in the configuration
 * @param regex matched anywhere in a path
 */
public record FilterPattern(String text, Verdict verdict, Pattern regex) {
  /** The action for a device with a matching path. */
  public enum Verdict {
    ACCEPT,
    REJECT
  }

  /** Parses a pattern; empty if LVM refuses it, or reads it differently than it looks. */
  static Optional<FilterPattern> parse(String text) {
    if (text.length() < 3 || "ar".indexOf(text.charAt(0)) < 0) {
      return Optional.empty();
    }
    if (text.charAt(text.length() - 1) != end(text.charAt(1))) {
      return Optional.empty();
    }
    Verdict verdict = text.charAt(0) == 'a' ? Verdict.ACCEPT : Verdict.REJECT;
    return DmRegex.toJava(text.substring(2, text.length() - 1))
        .map(regex -> new FilterPattern(text, verdict, regex));
  }

  /** A pattern that matches only this path. */
  public static FilterPattern exactly(Verdict verdict, String path) {
    return of(verdict, "^" + DmRegex.quote(path) + "$");
  }

  /**
   * A pattern that matches every path with this prefix.
   *
   * @param next an expression that must follow the prefix
   */
  public static FilterPattern beginning(Verdict verdict, String prefix, String next) {
    return of(verdict, "^" + DmRegex.quote(prefix) + next);
  }

  private static FilterPattern of(Verdict verdict, String regex) {
    String text = (verdict == Verdict.ACCEPT ? "a|" : "r|") + regex + "|";
    return parse(text)
        .orElseThrow(() -> new IllegalArgumentException("This is a bug in Cairn: " + text));
  }

  public boolean matches(String path) {
    return regex.matcher(path).find();
  }

  // lib/filters/filter-regex.c, _extract_pattern
  private static char end(char begin) {
    return switch (begin) {
      case '(' -> ')';
      case '[' -> ']';
      case '{' -> '}';
      default -> begin;
    };
  }
}
