package io.cairn.cli;

import io.cairn.graph.Manual;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help layout that all commands share. */
final class HelpStyle {
  private static final String EXIT_CODES = "%nExit codes:%n";

  /** The exit codes, in the order of the help. */
  private static final Map<String, String> EXITS =
      new TreeMap<>(
          Map.of("0", "done, or nothing to do", "1", "an error; the cause is on standard error"));

  private HelpStyle() {}

  /** Applies the layout to a command and its subcommands. */
  static void apply(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    spec.addOption(
        OptionSpec.builder("-h", "--help")
            .usageHelp(true)
            .description("show this help, and do nothing else")
            .build());
    headings(command);
    command.getSubcommands().values().stream().distinct().forEach(HelpStyle::apply);
  }

  static void headings(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.synopsisHeading("Usage: ");
    usage.descriptionHeading("%n");
    usage.parameterListHeading("%nArguments:%n");
    usage.optionListHeading("%nOptions:%n");
    usage.commandListHeading("%nCommands:%n");
    usage.footerHeading("%nExamples:%n");
    usage.footer(
        Arrays.stream(usage.footer())
            .map(line -> installed(line, Manual.examples()))
            .toArray(String[]::new));
    if (usage.exitCodeList().isEmpty() && command.getSubcommands().isEmpty()) {
      usage.exitCodeList(EXITS);
    }
    usage.exitCodeListHeading(usage.exitCodeList().isEmpty() ? "" : EXIT_CODES);
  }

  /**
   * Rewrites an example to use the installed file's path, and moves its description to a new line.
   */
  static String installed(String line, String examples) {
    return examples.equals("examples")
        ? line
        : line.replaceFirst("( examples/\\S+)\\s+(?=\\S)", "$1%n      ")
            .replace(" examples/", " " + examples + "/");
  }
}
