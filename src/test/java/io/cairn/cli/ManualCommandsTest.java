package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

@Tag("slow")
class ManualCommandsTest {
  /** A line of its own, with words on it after two blanks, or within a sentence. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ *(?:\\$ )?(cairn (?:(?!  )[^\\n`|>#])+)|`(cairn [^`]+)`");

  /** Every command of the manual that has more than its own name. */
  static SequencedSet<String> commands() throws IOException {
    SequencedSet<String> commands = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of("docs"))) {
      List<Path> pages =
          Stream.concat(Stream.of(Path.of("README.md")), files)
              .filter(file -> file.toString().endsWith(".md"))
              .filter(file -> !file.endsWith("messages.md") && !file.endsWith("commands.md"))
              .toList();
      for (Path page : pages) {
        COMMAND
            .matcher(Files.readString(page))
            .results()
            .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
            .map(String::strip)
            .filter(command -> command.matches(".* \\S*[A-Z0-9./-].*"))
            .forEach(commands::add);
      }
    }
    return commands;
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandCanBeTypedLikeThat(String command) {
    String[] words = HelpTest.words(command);
    CommandLine program = HelpTest.program();
    String[] arranged = ArgumentOrder.arranged(program, Arrays.copyOfRange(words, 1, words.length));
    assertThatCode(() -> program.parseArgs(arranged)).doesNotThrowAnyException();
  }
}
