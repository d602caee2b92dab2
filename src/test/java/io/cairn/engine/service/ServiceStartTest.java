package io.cairn.engine.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceStartTest {
  @Test
  void aUnitThatFailsAfterItsStartEndsTheWaitWithItsJournal(@TempDir Path root) throws IOException {
    assertThat(start(root, "exit 0", "exit 1")).isEqualTo("exited with code 127\nexit 1");
  }

  @Test
  void aUnitThatAnswersHasStarted(@TempDir Path root) throws IOException {
    assertThat(start(root, "[ $1 != is-failed ]", "exit 0")).isEmpty();
  }

  private static String start(Path root, String systemctl, String ready) throws IOException {
    FakePrograms programs =
        new FakePrograms(root)
            .with("systemctl", systemctl)
            .with("journalctl", "echo exited with code 127");
    programs.write("proc/uptime", "1.0 1.0\n");
    return programs.run(new ServiceNode(programs, "app.service, ready: " + ready).start());
  }
}
