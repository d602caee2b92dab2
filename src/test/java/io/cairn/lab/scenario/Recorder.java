package io.cairn.lab.scenario;

import io.cairn.lab.scenario.FixtureLab.Build;
import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** Writes each result into the report of this run, and into the repository. */
final class Recorder {
  /** Has no output of any command, and so no address, path or secret. */
  private static final Path REPORT = Path.of("target/report.tsv");

  private final Optional<String> commit = cleanCommit();

  void record(String id, boolean hasPassed, Instant start, Build build) throws IOException {
    Results.Row row =
        new Results.Row(
            id,
            hasPassed,
            commit.orElse("not recorded"),
            LocalDate.now(ZoneOffset.UTC),
            Duration.between(start, Instant.now()).toSeconds(),
            build.seconds(),
            build.accelerator(),
            build.versions());
    System.out.print("result: " + row.line());
    write(row);
  }

  private void write(Results.Row row) throws IOException {
    synchronized (Recorder.class) {
      Files.writeString(REPORT, row.line(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      if (commit.isPresent() && commit.equals(cleanCommit())) {
        Results results = Results.read().with(row);
        Files.writeString(Results.FILE, results.text());
        Files.writeString(TestedPage.FILE, TestedPage.of(Scenario.all(), results));
      }
    }
  }

  /** The commit, unless the code under test differs from that commit. */
  private static Optional<String> cleanCommit() {
    LocalCommand.Result git =
        LocalCommand.of(
                "sh",
                "-c",
                "[ -z \"$(git status --porcelain -- . ':!docs' \":!$0\")\" ] && git rev-parse --short=8 HEAD",
                Results.FILE.toString())
            .run(_ -> {});
    return git.status() == 0 ? Optional.of(git.output().strip()) : Optional.empty();
  }
}
