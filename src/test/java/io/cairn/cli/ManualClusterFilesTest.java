package io.cairn.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.session.AllEngines;
import io.cairn.app.session.AppContext;
import io.cairn.cli.Desk.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every code block of the manual that has the key {@code cluster} passes {@code cairn check}. */
class ManualClusterFilesTest {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)\n *```$");

  static List<Named<String>> clusterFiles() throws IOException {
    List<Named<String>> found = new ArrayList<>();
    for (Path page :
        Stream.concat(Stream.of(Path.of("README.md")), files("docs", ".md").stream()).toList()) {
      BLOCK
          .matcher(Files.readString(page))
          .results()
          .map(block -> block.group(1).stripIndent() + "\n")
          .filter(block -> block.lines().anyMatch(line -> line.startsWith("cluster:")))
          .forEach(block -> found.add(Named.of(page.toString(), block)));
    }
    return found;
  }

  private static List<Path> files(String directory, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(directory))) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("clusterFiles")
  void passesCheck(String text, @TempDir Path directory) throws IOException {
    AppContext offline =
        new AppContext(
            AllEngines.build(),
            (_, _) -> {
              throw new AssertionError("check connects to no node");
            });

    CommandResult result = CommandResult.of(offline, "check", fileWith(text, directory).toString());

    assertThat(result.exit()).as("%s%s", result.out(), result.err()).isZero();
  }

  /** A quoted example is checked in place, beside the files that it names. */
  private static Path fileWith(String text, Path directory) throws IOException {
    for (Path example : files("examples", ".yaml")) {
      if (Files.readString(example).replaceFirst("\\A(#.*\n|\n)*", "").equals(text)) {
        return example;
      }
    }
    return Files.writeString(directory.resolve("cluster.yaml"), text);
  }
}
