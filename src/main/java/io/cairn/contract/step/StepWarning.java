package io.cairn.contract.step;

import java.util.List;

/** A line of a step's output that the user sees even if the step succeeds. */
public final class StepWarning {
  private static final String PREFIX = "cairn warns: ";

  private StepWarning() {}

  /** Shell that prints the warning; the text is expanded as within double quotes. */
  public static String shell(String text) {
    return "echo \"" + PREFIX + text + "\" >&2";
  }

  public static List<String> in(String stderr) {
    return stderr
        .lines()
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.substring(PREFIX.length()))
        .toList();
  }
}
