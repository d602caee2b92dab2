package io.cairn.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class PipedSecretsTest {
  @Test
  void eachQuestionGetsItsOwnLine() {
    InputStream in = new ByteArrayInputStream("first\r\nsecond".getBytes(StandardCharsets.UTF_8));

    assertThat(Terminal.nextLine(in).orElseThrow())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("first");
    assertThat(Terminal.nextLine(in).orElseThrow())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("second");
    assertThat(Terminal.nextLine(in)).isEmpty();
  }
}
