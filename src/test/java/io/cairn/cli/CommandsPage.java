package io.cairn.cli;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Map.Entry;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** The list of commands, each with the first sentence of its help. */
final class CommandsPage {
  private static final String HEAD =
      """
      <!-- Written from the commands' own help; a test fails when it differs. -->

      # Commands

      For the options, exit codes and examples of a command, run `cairn help COMMAND`, `cairn COMMAND --help` or `man cairn-COMMAND`.

      Options can stand before or after the command. The cluster file is `cluster.yaml`, unless `-f` names another. Results go to
      standard output, and everything else to standard error; with `--json`, standard output has only JSON. There are no colors with
      `NO_COLOR`, or if the output is not a terminal.

      """;

  private static final String TAIL =
      """

      ## Completion

      Put `source <(cairn completion bash)` into `~/.bashrc`, `source <(cairn completion zsh)` into `~/.zshrc` after `compinit`, or
      `cairn completion fish | source` into `~/.config/fish/config.fish`. The shell then completes commands and options, and the names
      of nodes and layers if each has its own line in the cluster file.

      ## A part of a cluster

      `--node` and `--target` restrict `plan`, `apply`, `runbook`, `status` and `diagram` to some nodes or layers. Both can be
      repeated; together they select those layers on those nodes. A selected step brings along every step that it needs, on any
      layer and node ([rationale](decisions/0006-partial-plans.md)). The plan says what it has added, and what it has left out.
      """;

  private CommandsPage() {}

  /** Every command by the words that call it, those below it included. */
  static Map<String, CommandLine> commands(CommandLine program) {
    Map<String, CommandLine> commands = new LinkedHashMap<>();
    commands.put(program.getCommandSpec().qualifiedName(), program);
    for (Entry<String, CommandLine> sub : program.getSubcommands().entrySet()) {
      commands.putAll(commands(sub.getValue()));
    }
    return commands;
  }

  static String text(CommandLine program) {
    return commands(program).values().stream()
        .filter(command -> command.getSubcommands().isEmpty())
        .map(CommandLine::getCommandSpec)
        .map(
            spec ->
                "- `" + spec.qualifiedName() + "`: " + spec.usageMessage().description()[0] + "\n")
        .collect(Collectors.joining("", HEAD, TAIL));
  }
}
