package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The manual's page of results. */
record TestedPage(Path root, Results results, Checkout checkout) {
  static final Path FILE = Path.of("docs/tested.md");

  static final String CHANGED = ", changed since";

  private static final String NOT_TESTED = "## Not tested";

  static void write(Path root) throws IOException {
    Files.writeString(root.resolve(FILE), of(root));
  }

  static String of(Path root) throws IOException {
    return new TestedPage(root, Results.read(root), new Checkout(root)).text();
  }

  private String text() throws IOException {
    List<Scenario> scenarios = Scenario.all(root);
    return """
        # Tested scenarios

        <!-- Generated from scenarios/results.tsv, scenarios/untested.md and the sections "Not tested" by the scenario runner. -->

        The latest result of each [scenario](dev/scenarios.md) on lab VMs. Some features [cannot run there](#cannot-run-in-the-lab), or have
        [no scenario yet](#no-scenario-yet). "Changed since" marks a pass after which the scenario, its fixture or the code that it covers had changed
        when this page was generated. `./test --owed` gives the current list.

        ## Features

        Each scenario counts once per fixture, and for every feature that it covers. Here, "changed since" applies to at least one of the passes.

        | feature | passed | failed | untested | oldest pass |
        |---|---|---|---|---|
        %s
        ## Scenarios

        | scenario | proves | fixture | result | date | commit |
        |---|---|---|---|---|---|
        %s
        ## Scenarios in Java

        "Untested" means that no complete run has been recorded.

        | case | its class proves | result | date | commit |
        |---|---|---|---|---|
        %s
        ## Versions

        The accelerator `tcg` is an emulated CPU.

        | fixture | accelerator | versions |
        |---|---|---|
        %s
        %s
        ## No scenario yet

        Each of these pages ends with the cases that are not tested. Most of those that the lab can run have unit tests, or have been tried by hand
        on some earlier version.

        %s"""
        .formatted(
            features(scenarios),
            scenarioFiles(scenarios),
            javaCases(),
            scenarios.stream()
                .flatMap(each -> versions(each).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining()),
            Files.readString(root.resolve(ScenarioFile.DIRECTORY).resolve("untested.md")),
            untestedSections());
  }

  /** Links to the sections "Not tested", under the titles of their pages. */
  private String untestedSections() throws IOException {
    Path manual = root.resolve("docs");
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(manual)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        List<String> lines = Files.readAllLines(page);
        if (lines.contains(NOT_TESTED)) {
          String title = lines.getFirst().replaceFirst("^# ", "");
          text.append("- [%s](%s#not-tested)\n".formatted(title, manual.relativize(page)));
        }
      }
    }
    return text.toString();
  }

  private String features(List<Scenario> scenarios) throws IOException {
    Map<Unit, List<Feature>> features = new HashMap<>();
    for (Scenario each : scenarios) {
      String covers = String.join(" ", each.file().header("covers"));
      features.put(each.unit(root), Feature.of(each.file().name() + " " + covers));
    }
    for (JavaCase each : JavaCase.all(root)) {
      // a search in the model does not count as a test of DRBD or Pacemaker
      String covers = each.unit().group().isEmpty() ? each.covers() : "";
      features.put(each.unit(), Feature.of(each.test() + " " + covers));
    }
    return Feature.ALL.stream()
        .map(feature -> summary(feature, features))
        .collect(Collectors.joining());
  }

  private String summary(Feature feature, Map<Unit, List<Feature>> features) {
    List<Unit> units =
        features.entrySet().stream()
            .filter(each -> each.getValue().contains(feature))
            .map(Map.Entry::getKey)
            .toList();
    List<Results.Row> rows =
        units.stream().flatMap(unit -> results.of(unit.id()).stream()).toList();
    List<Results.Row> passes = rows.stream().filter(Results.Row::hasPassed).toList();
    return "| %s | %d%s | %d | %d | %s |\n"
        .formatted(
            feature.name(),
            passes.size(),
            units.stream().anyMatch(this::hasChanged) ? CHANGED : "",
            rows.size() - passes.size(),
            units.size() - rows.size(),
            passes.stream()
                .map(row -> String.valueOf(row.date()))
                .min(Comparator.naturalOrder())
                .orElse(""));
  }

  private boolean hasChanged(Unit unit) {
    return results
        .of(unit.id())
        .filter(row -> row.hasPassed() && checkout.hasChanged(row.commit(), unit::dependsOn))
        .isPresent();
  }

  private String scenarioFiles(List<Scenario> scenarios) {
    StringBuilder text = new StringBuilder();
    Set<String> described = new HashSet<>();
    for (Scenario each : scenarios) {
      String name = each.file().name();
      String proves = described.add(name) ? String.join(" ", each.file().header("proves")) : "";
      text.append(
          "| %s | %s | %s | %s |\n"
              .formatted(name, proves, each.fixture().text(), verdict(each.unit(root))));
    }
    return text.toString();
  }

  private String javaCases() throws IOException {
    StringBuilder text = new StringBuilder();
    Set<String> described = new HashSet<>();
    for (JavaCase each : JavaCase.all(root)) {
      String proves = described.add(each.test()) ? each.proves() : "";
      text.append("| %s | %s | %s |\n".formatted(each.id(), proves, verdict(each.unit())));
    }
    return text.toString();
  }

  private String verdict(Unit unit) {
    return results
        .of(unit.id())
        .map(
            row ->
                "%s%s%s | %s | %s"
                    .formatted(
                        row.verdict(),
                        hasChanged(unit) ? CHANGED : "",
                        row.failures() == 0 ? "" : " (failures: " + row.failures() + ")",
                        row.date(),
                        row.commit()))
        .orElse("untested | |");
  }

  private Optional<String> versions(Scenario scenario) {
    return results
        .of(scenario.id())
        .map(
            row ->
                "| %s | %s | %s |\n"
                    .formatted(scenario.fixture().text(), row.accelerator(), row.versions()));
  }
}
