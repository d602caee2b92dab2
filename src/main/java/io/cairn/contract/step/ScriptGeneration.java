package io.cairn.contract.step;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The generation of the scripts that Cairn installs on a node. A version string cannot order them:
 * all builds between two releases have the same.
 */
public final class ScriptGeneration {
  /** {@code ScriptGenerationTest} demands a higher number whenever a script changes. */
  public static final int CURRENT = 23;

  private static final String PATH = "/var/lib/cairn/generation";

  /** A part of the probe {@code common:system}. */
  public static final String PROBE =
      "! read -r value 2> /dev/null < " + PATH + " || echo \"script-generation $value\"";

  /** Shell that records this generation. */
  public static final String RECORD =
      Script.of(
              "mkdir -p /var/lib/cairn; echo @number@ > @path@.new; sync @path@.new; mv @path@.new @path@")
          .withShell("number", CURRENT)
          .with("path", PATH)
          .text();

  /** Runs before a script is written, so that an interrupted update is protected too. */
  static final String RAISE =
      "{ read -r generation < %s && [ \"$generation\" -ge %d ]; } 2> /dev/null || { %s; }\n"
          .formatted(PATH, CURRENT, RECORD);

  private static final Pattern LINE = Pattern.compile("(?m)^script-generation (\\d{1,9})$");

  private static final List<String> PLACES =
      List.of(
          "/usr/local/lib/cairn/",
          "/usr/local/sbin/cairn-",
          "/usr/lib/ocf/resource.d/cairn/",
          "/usr/sbin/fence_cairn");

  private ScriptGeneration() {}

  public static boolean isScript(ManagedFile file) {
    return PLACES.stream().anyMatch(file.path()::startsWith);
  }

  /** The node's generation, if a later Cairn has written its scripts. */
  public static Optional<Integer> newerOn(NodeFacts facts) {
    return LINE.matcher(facts.reply("common:system").map(Reply::out).orElse(""))
        .results()
        .map(line -> Integer.valueOf(line.group(1)))
        .filter(generation -> generation > CURRENT)
        .findFirst();
  }
}
