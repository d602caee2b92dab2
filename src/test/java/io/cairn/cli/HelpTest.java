package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import io.cairn.app.session.AppContext;
import io.cairn.contract.Engines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class HelpTest {
  static CommandLine program() {
    return Cairn.commandLine(
        new AppContext(
            new Engines(List.of()),
            (_, _) -> {
              throw new IllegalStateException("help asks no node");
            }));
  }

  static List<String> commands() {
    return List.copyOf(CommandsPage.commands(program()).keySet());
  }

  /**
   * The commands among the examples, without what only a shell understands, and without words on
   * them.
   */
  static List<String> examples() {
    return CommandsPage.commands(program()).values().stream()
        .flatMap(command -> Arrays.stream(command.getCommandSpec().usageMessage().footer()))
        .map(line -> line.strip().replaceFirst("\\s{2,}.*", "").replaceFirst(" [|>].*", ""))
        .filter(line -> !line.startsWith("source"))
        .toList();
  }

  @Test
  void pageFollowsFromTheCommands() {
    Golden.check(Path.of("docs/commands.md"), CommandsPage.text(program()));
  }

  /** The man pages have the words of every command; this has the layout on a terminal. */
  @Test
  void helpKeepsItsLayout() {
    CommandLine move = Objects.requireNonNull(CommandsPage.commands(program()).get("cairn move"));
    Golden.check(
        "view/help-move.txt",
        move.setUsageHelpWidth(100).getUsageMessage(CommandLine.Help.Ansi.OFF));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandSaysWhatItDoesAndShowsAnExample(String name) {
    var spec = Objects.requireNonNull(CommandsPage.commands(program()).get(name)).getCommandSpec();
    assertThat(spec.usageMessage().description()).isNotEmpty();
    assertThat(spec.usageMessage().footer()).anyMatch(line -> line.contains("cairn "));
    assertThat(Stream.concat(spec.options().stream(), spec.positionalParameters().stream()))
        .allMatch(argument -> argument.description().length > 0);
  }

  @ParameterizedTest
  @MethodSource("examples")
  void exampleCanBeTypedLikeThat(String example) {
    String[] words = words(example);
    assertThat(words[0]).isEqualTo("cairn");
    CommandLine.ParseResult parsed =
        program().parseArgs(Arrays.copyOfRange(words, 1, words.length));
    assertThat(parsed.hasSubcommand()).isTrue();
  }

  @Test
  void examplesNameFilesThatAreInstalled() {
    String line = "  cairn lab up -f examples/erp.yaml     virtual servers";
    assertThat(HelpStyle.installed(line, "examples")).isEqualTo(line);
    assertThat(HelpStyle.installed(line, "/usr/share/doc/cairn/examples"))
        .isEqualTo(
            "  cairn lab up -f /usr/share/doc/cairn/examples/erp.yaml%n      virtual servers");
  }

  @Test
  void everyCommandSaysItsExitCodes() {
    for (Map.Entry<String, CommandLine> entry : CommandsPage.commands(program()).entrySet()) {
      assertThat(entry.getValue().getSubcommands().isEmpty() || entry.getKey().equals("cairn"))
          .as(entry.getKey())
          .isEqualTo(
              entry.getValue().getCommandSpec().usageMessage().exitCodeList().containsKey("0"));
    }
  }

  /** At 80 columns, as wide as a terminal is at least. */
  @ParameterizedTest
  @ValueSource(strings = {"cairn", "cairn lab", "cairn snapshot"})
  void everyCommandHasOneLineInTheListAndNoHeadingIsAlone(String group) {
    CommandLine command = Objects.requireNonNull(CommandsPage.commands(program()).get(group));
    String help = command.setUsageHelpWidth(80).getUsageMessage(CommandLine.Help.Ansi.OFF);
    String list = help.substring(help.indexOf("Commands:\n") + "Commands:\n".length());
    assertThat(list.substring(0, list.indexOf("\n\n")).lines())
        .hasSameSizeAs(Set.copyOf(command.getSubcommands().values()));
    assertThat(help).doesNotContain(":\n\n");
  }

  @Test
  void plainCairnShowsTheSameHelp(@TempDir Path folder) throws IOException {
    Desk desk = new Desk(folder);
    assertThat(desk.run().out()).isEqualTo(desk.run("--help").out()).contains("\nCommands:\n");
    assertThat(desk.run("help").out()).isEqualTo(desk.run("--help").out());
    assertThat(desk.run("help", "lab", "up").out())
        .isEqualTo(desk.run("lab", "up", "--help").out())
        .startsWith("Usage: cairn lab up");
    assertThat(desk.run("help", "lab", "upp").err()).contains("Unknown command 'upp'");
  }

  /** The words of a command, as a shell splits it at blanks outside single quotes. */
  static String[] words(String command) {
    return Pattern.compile("'[^']*'|\\S+")
        .matcher(command)
        .results()
        .map(word -> word.group().replace("'", ""))
        .toArray(String[]::new);
  }
}
