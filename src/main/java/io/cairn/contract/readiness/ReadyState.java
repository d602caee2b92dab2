package io.cairn.contract.readiness;

import io.cairn.shell.Shell;
import java.util.List;

/**
 * The result of the {@code ready} test in a survey.
 *
 * @param reason the test's last line on stderr; may be empty
 */
public record ReadyState(Kind kind, String reason) {
  private static final String REASON = "reason ";
  private static final int LONGEST_REASON = 160;

  /** The three outcomes of {@link ReadinessProbe}. */
  public enum Kind {
    /** Also the result if no test was run. */
    ANSWERS,
    STARTING,
    NO_ANSWER
  }

  /**
   * The part of a probe that runs the test, if {@code $active} says that the layer's unit is
   * active, and leaves its errors in {@code $why}. The reason may come from a container, and U+0002
   * separates the replies of a survey.
   */
  public static String probe(String test) {
    return """
        [ "$active" != active ] || why=$(%s 2>&1 > /dev/null) || {
          if [ $? = %d ]; then echo 'starting yes'; else echo 'silent yes'; fi
          printf '%s%%s\\n' "${why##*"$line_end"}" | tr -d '\\002'
        }
        """
        .formatted(test, ReadinessProbe.STARTING, REASON);
  }

  /** The preview of a probe, with or without that part: the unit's state, or the test's failure. */
  public static String preview(String name, String unit) {
    return """
        unit %s; summary=$active
        while read -r line; do
          case $line in 'silent yes') summary='does not answer' ;; 'starting yes') summary=starting ;; esac
        done
        preview %s "${summary:-unknown}\""""
        .formatted(Shell.quote(unit), Shell.quote(name));
  }

  /** Reads the output of a probe with that part. */
  public static ReadyState parse(List<String> lines) {
    String reason =
        lines.stream()
            .filter(line -> line.startsWith(REASON))
            .map(line -> line.substring(REASON.length()).replaceAll("\\p{Cc}", "").strip())
            .map(text -> text.substring(0, Math.min(text.length(), LONGEST_REASON)))
            .findFirst()
            .orElse("");
    if (lines.contains("starting yes")) {
      return new ReadyState(Kind.STARTING, reason);
    }
    return new ReadyState(lines.contains("silent yes") ? Kind.NO_ANSWER : Kind.ANSWERS, reason);
  }

  /** The text, followed by the reason if there is one. */
  public String withReason(String text) {
    return reason.isEmpty() ? text : text + ": " + reason;
  }
}
