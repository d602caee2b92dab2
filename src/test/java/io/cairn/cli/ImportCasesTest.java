package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each directory of cases/heartbeat is a copy of /etc; import.txt has the output and the file. */
class ImportCasesTest {
  static List<Path> cases() throws IOException {
    try (Stream<Path> directories = Files.list(Path.of("src/test/resources/cases/heartbeat"))) {
      return directories.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void writesTheFileAndNamesEverythingElse(Path etc, @TempDir Path directory) throws IOException {
    Path file = directory.resolve("imported.yaml");

    Desk.CommandResult said =
        new Desk(directory)
            .run("import", "heartbeat", etc.resolve("ha.d").toString(), "-f", file.toString());

    assertThat(said.err()).isEmpty();
    // the explanations of the findings are in messages.txt
    String output =
        said.out()
            .replace(file.toString(), "FILE")
            .replaceAll("(?ms)^  (Expected|Why|Fix|Correct).*?(?=^$)", "");
    String text = "exit %d\n%s---\n%s".formatted(said.exit(), output, Files.readString(file));
    assertThat(text).doesNotContain("not-for-output");
    Golden.check(etc.resolve("import.txt"), text);
  }
}
