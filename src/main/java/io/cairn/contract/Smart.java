package io.cairn.contract;

import io.cairn.shell.Script;
import java.util.List;
import java.util.regex.Pattern;

/** The disks' own prediction of their failure, which both the survey and the alerts read. */
public final class Smart {
  /**
   * Shell that prints {@code smart failing|passed|unknown DISK}; nothing without smartctl. It ends
   * within 8 s.
   */
  public static final String SCRIPT = Script.resource(Smart.class, "smart.sh").text();

  private static final Pattern FAILING = Pattern.compile("(?m)^smart failing (.+)$");

  private Smart() {}

  /** The failing disks in the script's output. */
  public static List<String> failing(String output) {
    return FAILING.matcher(output).results().map(line -> line.group(1)).sorted().toList();
  }
}
