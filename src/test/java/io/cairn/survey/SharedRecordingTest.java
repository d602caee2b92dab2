package io.cairn.survey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import org.junit.jupiter.api.Test;

final class SharedRecordingTest {
  @Test
  void numbersOnlyTheDigestsOfServiceFiles() {
    String text =
        "= service-files:db\n| %1$s\n= service:db\n| %1$s  /etc/$a\n| %2$s  /etc/b\n= unit\n| %3$s\n";

    assertThat(
            Recording.withoutDigests(
                text.formatted("a".repeat(64), "b".repeat(64), "c".repeat(64)), new HashMap<>()))
        .isEqualTo(text.formatted("0".repeat(64), "0".repeat(63) + "1", "c".repeat(64)));
  }
}
