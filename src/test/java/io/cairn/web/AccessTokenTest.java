package io.cairn.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessTokenTest {
  @Test
  void aMissingFileIsCreatedForItsOwnerAlone(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("token");
    String first = AccessToken.in(file).text();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(AccessToken.in(file).text())
        .isEqualTo(first)
        .isNotEqualTo(AccessToken.random().text());
  }

  @Test
  void refusesAFileThatEveryUserCanRead(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), AccessToken.random().text());
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(() -> AccessToken.in(file)).hasMessageContaining("chmod o=");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "secret", "0123456789abcdef 0123456789abcdef"})
  void refusesAShortOrMalformedToken(String text, @TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThatThrownBy(() -> AccessToken.in(file)).hasMessageContaining("does not contain a token");
  }
}
