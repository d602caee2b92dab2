package io.cairn.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.app.file.Examples;
import io.cairn.provider.lab.local.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleNeighborsTest {
  @Test
  void writesEveryFileOfTheComposeProject(@TempDir Path directory) {
    Examples.writeNeighbors("compose", directory.resolve("cluster.yaml"));

    assertThat(Directories.names(directory.resolve("notes")))
        .isEqualTo(Directories.names(Path.of("examples/notes")));
  }

  @Test
  void writesNothingIfOneFileExists(@TempDir Path directory) throws IOException {
    Path notes = Files.createDirectory(directory.resolve("notes"));
    Path own = Files.writeString(notes.resolve(".env"), "mine");

    assertThatThrownBy(() -> Examples.writeNeighbors("compose", directory.resolve("cluster.yaml")))
        .hasMessageContaining(".env already exists");

    assertThat(own).hasContent("mine");
    assertThat(Directories.names(notes)).containsExactly(".env");
  }
}
