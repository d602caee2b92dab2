package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.provider.lab.local.LocalCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs the chosen scenarios, one fixture after the other, and records their results. */
@Tag("lab")
@Tag("scenarios")
class ScenarioLabTest {
  private final Optional<String> commit = cleanCommit();

  private record Build(long seconds, String accelerator, String versions) {
    static final Build FAILED = new Build(0, "unknown", "unknown");
  }

  @TestFactory
  Stream<DynamicTest> scenarios(@TempDir Path directory) throws IOException {
    Map<Fixture, List<Scenario>> byFixture =
        chosen().stream()
            .collect(
                Collectors.groupingBy(Scenario::fixture, LinkedHashMap::new, Collectors.toList()));
    return byFixture.entrySet().stream()
        .map(
            each ->
                DynamicTest.dynamicTest(
                    each.getKey().text(), () -> run(each.getKey(), each.getValue(), directory)));
  }

  private static List<Scenario> chosen() throws IOException {
    Pattern wanted = Pattern.compile(System.getProperty("cairn.scenario", ""));
    List<Scenario> matching =
        Scenario.all().stream().filter(each -> wanted.matcher(each.id()).find()).toList();
    assertThat(matching).as("the scenarios that match %s", wanted).isNotEmpty();
    String minutes = System.getProperty("cairn.stale", "");
    return minutes.isEmpty()
        ? matching
        : new StaleScenarios(matching, Results.read())
            .within(
                Duration.ofMinutes(Long.parseLong(minutes)), Integer.getInteger("cairn.turn", 0));
  }

  private void run(Fixture fixture, List<Scenario> scenarios, Path directory) throws IOException {
    try (FixtureLab lab = new FixtureLab(fixture, directory)) {
      Build build = build(lab, scenarios);
      SoftAssertions softly = new SoftAssertions();
      for (Scenario scenario : scenarios) {
        Instant start = Instant.now();
        int failures = softly.errorsCollected().size();
        softly.check(() -> lab.play(scenario));
        record(scenario, softly.errorsCollected().size() == failures, start, build);
      }
      softly.assertAll();
    }
  }

  private Build build(FixtureLab lab, List<Scenario> scenarios) throws IOException {
    Instant start = Instant.now();
    try {
      lab.build();
      return new Build(secondsSince(start), lab.accelerator(), lab.versions());
    } catch (AssertionError e) {
      for (Scenario scenario : scenarios) {
        record(scenario, false, start, Build.FAILED);
      }
      throw e;
    }
  }

  private void record(Scenario scenario, boolean hasPassed, Instant start, Build build)
      throws IOException {
    Results.Row row =
        new Results.Row(
            scenario.id(),
            hasPassed,
            commit.orElse("not recorded"),
            LocalDate.now(ZoneOffset.UTC),
            secondsSince(start),
            build.seconds(),
            build.accelerator(),
            build.versions());
    System.out.print("result: " + row.line());
    if (commit.isPresent() && commit.equals(cleanCommit())) {
      Results results = Results.read().with(row);
      Files.writeString(Results.FILE, results.text());
      Files.writeString(TestedPage.FILE, TestedPage.of(Scenario.all(), results));
    }
  }

  private static long secondsSince(Instant start) {
    return Duration.between(start, Instant.now()).toSeconds();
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
