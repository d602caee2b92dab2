package io.cairn.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class FirstClusterTest {
  private static final Pattern TYPED =
      Pattern.compile("(?s)\n\n```(?:yaml\n|\n(?=cairn |ssh))(.*?)```");

  @Test
  void theScenarioTypesWhatThePageSaysForRealServers() throws IOException {
    String page = Files.readString(Path.of("docs/first-cluster.md"));
    List<String> typed =
        TYPED
            .matcher(page.substring(page.indexOf("## 2.")))
            .results()
            .flatMap(block -> block.group(1).lines())
            .map(String::strip)
            .toList();

    assertThat(typed).contains("cairn apply", "failover: automatic");
    assertThat(Files.readString(Path.of("scenarios/first-cluster.txt"))).containsSubsequence(typed);
  }
}
