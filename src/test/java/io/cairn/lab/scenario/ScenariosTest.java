package io.cairn.lab.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.cairn.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The mistakes in scenarios that show without a lab. */
class ScenariosTest {
  @Test
  void theManualShowsTheRecordedResults() throws IOException {
    assertAll(
        () -> Golden.check(JavaCase.FILE, JavaCase.text(JavaCases.find())),
        ScenariosTest::checkPage);
    assertThat(Results.FILE).hasContent(Results.read().text());
  }

  /** The marks of changes follow from the history, which each commit and a shallow clone alter. */
  private static void checkPage() throws IOException {
    String page = TestedPage.of(Checkout.HERE);
    String unmarked = Files.readString(TestedPage.FILE).replace(TestedPage.CHANGED, "");
    if (Boolean.getBoolean("cairn.update")
        || !page.replace(TestedPage.CHANGED, "").equals(unmarked)) {
      Golden.check(TestedPage.FILE, page);
    }
  }

  @Test
  void everyFixtureHasItsReleaseAndABlackout() throws IOException {
    List<String> ids = Scenario.all().stream().map(Scenario::id).toList();
    for (Scenario scenario : Scenario.all()) {
      Fixture fixture = scenario.fixture();
      assertThat(fixture.clusterFile()).contains("system: " + fixture.release());
      if (fixture.file().sections().containsKey("write")) {
        assertThat(ids).contains("blackout on " + fixture.text());
      }
    }
  }

  @Test
  void fixturesHaveTheSectionsThatScenariosCall() throws IOException {
    for (Scenario scenario : Scenario.all()) {
      assertThat(scenario.file().sections()).containsOnlyKeys(ScenarioFile.MAIN);
      for (ScenarioFile.Line line : scenario.file().section(ScenarioFile.MAIN)) {
        if (line.statement() instanceof Statement.Do(var section)
            && line.appliesTo(scenario.fixture())) {
          assertThat(scenario.fixture().file().section(section)).as(line.place()).isNotEmpty();
        }
      }
    }
  }

  @Test
  void anIsolatedFixtureHasOneScenarioAndTheReleaseOfTheImage() throws IOException {
    assertThat(Scenario.all().stream().map(Scenario::fixture).filter(Fixture::isIsolated))
        .doesNotHaveDuplicates()
        .allMatch(fixture -> fixture.release().equals("debian/13"));
  }

  @Test
  void ciLeavesOutTheCloud() {
    Scenario scenario =
        new Scenario(ScenarioFile.parse("a", "covers: plan"), Fixture.parse("f r cloud"));
    Results results =
        Results.parse("heading\na on f r cloud\tpassed\tc\t2026-02-01\t60\t300\ttcg\tv\t0\n");

    assertThat(
            new StaleScenarios(List.of(scenario), results).forCi(Duration.ofHours(1), 0, List.of()))
        .isEmpty();
  }

  @Test
  void coveredPackagesExist() throws IOException {
    for (Scenario scenario : Scenario.all()) {
      assertThat(scenario.packages())
          .allSatisfy(each -> assertThat(Path.of("src/main/java" + each)).isDirectory());
    }
    for (JavaCase each : JavaCase.all(Checkout.HERE)) {
      assertThat(each.unit().inputs())
          .filteredOn(path -> !path.startsWith("src/main/resources/"))
          .allSatisfy(path -> assertThat(Path.of(path)).exists());
    }
  }

  /** A mistyped condition would skip its statement silently. */
  @Test
  void everyStatementRunsOnSomeFixture() throws IOException {
    Map<String, Boolean> isRun = new TreeMap<>();
    for (Scenario scenario : Scenario.all()) {
      Stream.of(scenario.file(), scenario.fixture().file())
          .flatMap(file -> file.sections().values().stream())
          .flatMap(List::stream)
          .forEach(
              line ->
                  isRun.merge(
                      line.place(), line.appliesTo(scenario.fixture()), Boolean::logicalOr));
    }
    assertThat(isRun.keySet()).filteredOn(place -> !isRun.getOrDefault(place, false)).isEmpty();
  }

  @Test
  void readsAnOlderCairnWithQuotesAndATypedLine() {
    assertThat(Command.parse(Split.of("cairn@e40a9e18 one 'two [2]' <<< a secret")))
        .isEqualTo(
            new Command.Cairn(
                Optional.of("e40a9e18"), List.of("one", "two [2]"), Optional.of("a secret")));
  }

  @Test
  void readsAScriptOfSeveralLines() {
    assertThat(
            ScenarioFile.parse("a.txt", "# why\r\nexit 3 on a,b\r\n  one\r\n    two\r\n")
                .section(ScenarioFile.MAIN))
        .containsExactly(
            new ScenarioFile.Line(
                "a.txt:2",
                Optional.empty(),
                new Statement.Run(
                    new Command.On(List.of("a", "b"), "one\n  two"), OptionalInt.of(3))));
  }

  @Test
  void namesTheLineOfAMistake() {
    assertThatThrownBy(() -> ScenarioFile.parse("a.txt", "cairn plan\nsay healthy\n"))
        .hasMessage("a.txt:2: unknown command: say");
  }

  @Test
  void noLineIsIgnored() {
    List<String> words =
        List.of(
            "cairn",
            "on",
            "exit",
            "1",
            "says",
            "edit",
            "=>",
            "(",
            "do",
            "until",
            "await",
            "--x",
            "[a]",
            "eventually",
            "same",
            "start",
            "output",
            "local",
            "capture",
            "<<<",
            "'");
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      String line =
          random
              .ints(1 + random.nextInt(5), 0, words.size())
              .mapToObj(words::get)
              .collect(Collectors.joining(" "));
      try {
        assertThat(ScenarioFile.parse("a.txt", line).section(ScenarioFile.MAIN))
            .as(line)
            .hasSize(1);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageStartingWith("a.txt:1: ");
      }
    }
  }

  @Test
  void choosesTheOldestPassesAndPaysForAFixtureOnce() {
    List<Scenario> all =
        Stream.of("new", "old", "failed")
            .map(
                name ->
                    new Scenario(
                        ScenarioFile.parse(name, "covers: engine." + name), Fixture.parse("f r")))
            .toList();
    Results results =
        Results.parse(
            """
            heading
            new on f r\tpassed\tc\t2026-02-01\t60\t300\ttcg\tv\t0
            old on f r\tpassed\tc\t2026-01-01\t60\t300\ttcg\tv\t0
            failed on f r\tFAILED\tc\t2026-03-01\t1\t300\ttcg\tv\t0
            """);
    StaleScenarios stale = new StaleScenarios(all, results);

    assertThat(stale.within(Duration.ofMinutes(11))).containsExactly(all.get(2), all.get(1));
    assertThat(stale.forCi(Duration.ZERO, 2, List.of())).containsExactly(all.get(0));
    assertThat(
            stale.forCi(Duration.ZERO, 2, List.of("src/main/resources/io/cairn/engine/old/a.sh")))
        .containsExactly(all.get(1));
  }
}
