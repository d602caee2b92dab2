package io.cairn.contract.step;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.contract.FakePrograms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing is created unless its guards hold, whatever the test for its existence answers. */
class CreateIfMissingTest {
  private final Path directory;

  CreateIfMissingTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void aTestThatFailsTheSecondTimeDoesNotOverwriteData() {
    assertThat(run("mkdir asked", "echo 'it has data'; false\ntrue"))
        .isEqualTo("it has data\nexit 1");
  }

  @Test
  void aMissingObjectIsCreatedAfterAGuardThatExitsEarly() {
    assertThat(run("false", "exit 0")).isEqualTo("created\n");
  }

  @Test
  void anExistingObjectNeedsNoGuard() {
    assertThat(run("true", "false")).isEqualTo("vg already exists\n");
  }

  private String run(String exists, String isBlank) {
    CreateIfMissing unless = new CreateIfMissing("vg", Guard.that("it exists", exists));
    List<Guard> guards = List.of(Guard.that("it is blank", isBlank));
    return new FakePrograms(directory)
        .run(
            "set -eu\ncd %s\nprogress() { echo \"$*\"; }\n(\n%s\n)\n%s"
                .formatted(
                    directory,
                    unless.easedGuard(guards).test().toShell(),
                    unless
                        .easedCommand(guards, List.of(Command.exec("echo", "created")))
                        .toShell()));
  }
}
