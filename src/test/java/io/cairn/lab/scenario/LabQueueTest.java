package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The queue on a small repository, with a script in place of Maven. */
@Tag("slow")
@Timeout(180)
class LabQueueTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final Path root;
  private final Path home;
  private final QueueDirectory directory;

  LabQueueTest(@TempDir Path root) {
    this.root = root;
    home = root.resolve("home");
    directory = new QueueDirectory(root);
    LocalCommand.of("sh", "src/test/resources/lab/queue-repository.sh", root.toString())
        .require("create a repository");
  }

  @AfterEach
  void endProcesses() {
    directory.close();
  }

  @Test
  void runsByFixtureAndKeepsTheCountOfFailures() throws Exception {
    shell("touch ../fail-a");
    assertThat(run(HOUR, () -> false)).isFalse();
    assertThat(owed("")).containsExactly("failed on this code: a on f r");

    shell("rm ../fail-a");
    assertThat(run(HOUR, () -> false)).isTrue();

    assertThat(root.resolve("calls")).hasContent("build\na\nc\nb\na");
    assertThat(verdicts()).containsExactly("passed 1", "passed 0", "passed 0");
    assertThat(owed("")).isEmpty();
  }

  @Test
  void aChangeOutdatesOnlyThePassesThatCoverIt() throws Exception {
    run(HOUR, () -> false);
    shell("echo >> src/main/java/io/cairn/b/B.java; git commit -qam change");

    assertThat(owed("")).containsExactly("changed: b on g r");
    assertThat(owed("HEAD~")).containsExactly("changed: b on g r");
    assertThat(owed("HEAD")).containsExactly("changed: b on g r", "old: a on f r", "old: c on f r");
    assertThat(TestedPage.of(home))
        .contains(
            "g r | passed, changed since |",
            "f r | passed |",
            "| other | 3, changed since | 0 | 0 |");

    shell("echo >> examples/f.yaml; git commit -qam change");
    assertThat(owed("")).hasSize(3);
  }

  @Test
  void recordsTheBuiltCommitWhileTheUserEdits() throws Exception {
    String built = new Checkout(home).hash("HEAD");
    shell("git commit -q --allow-empty -m later; echo unfinished > scenarios/d.txt");

    assertThat(run(HOUR, () -> false)).isTrue();
    assertThat(Results.read(home).rows().values())
        .extracting(Results.Row::commit)
        .containsExactly(built, built, built);
  }

  @Test
  void givesWayAndRepeatsOnlyTheInterruptedUnit() throws Exception {
    shell("touch ../hang-c");

    assertThat(run(HOUR, () -> hangs() && root.resolve("hang-c").toFile().delete())).isTrue();
    assertThat(root.resolve("calls")).hasContent("build\na\nc\nc\nb");
    assertThat(verdicts()).containsExactly("passed 0", "passed 0", "passed 0");
  }

  @Test
  void aStopEndsTheDaemonsAndRecordsNoFailure() throws Exception {
    shell("touch ../hang-c");
    BooleanSupplier stop =
        () -> {
          if (hangs() && Files.exists(home.resolve(TestedPage.FILE))) {
            directory.close();
          }
          return false;
        };

    assertThatThrownBy(() -> run(HOUR, stop)).isInstanceOf(CancellationException.class);
    assertThat(verdicts()).containsExactly("passed 0");
    assertThat(root.resolve("state")).doesNotExist();
    shell("flock --wait 10 ../daemon true");
  }

  @Test
  void aUnitOverItsLimitFailsAndTheOthersRun() throws Exception {
    shell("touch ../hang-a");

    assertThat(run(Duration.ofSeconds(5), () -> false)).isFalse();
    assertThat(verdicts()).containsExactly("FAILED 1", "passed 0", "passed 0");
  }

  @Test
  void compilesWithTheJdkAlone() {
    String source = "src/test/java/io/cairn/lab/scenario/LabQueue.java";
    String[] arguments = {"-cp", "src/test/java", "-d", root.toString(), source};
    assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  private boolean run(Duration unit, BooleanSupplier seesOtherLab) throws Exception {
    LabQueue.Limits limits = new LabQueue.Limits(Instant.MAX, unit, Duration.ZERO);
    return new LabQueue(home, directory, limits, seesOtherLab).run("", "");
  }

  private boolean hangs() {
    return Files.exists(root.resolve("daemon"));
  }

  private List<String> owed(String since) throws IOException {
    return Owed.in(home, Results.read(home), "", since).groups().stream()
        .flatMap(List::stream)
        .map(each -> each.reason().text() + ": " + each.unit().id())
        .toList();
  }

  private List<String> verdicts() throws IOException {
    return Results.read(home).rows().values().stream()
        .map(row -> row.verdict() + " " + row.failures())
        .toList();
  }

  private void shell(String script) {
    LocalCommand.of("env", "--chdir=" + home, "sh", "-ec", script).require(script);
  }
}
