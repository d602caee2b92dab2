package io.cairn.lab.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The manual's page of results. */
final class TestedPage {
  static final Path FILE = Path.of("docs/tested.md");

  private TestedPage() {}

  static String of(List<Scenario> scenarios, Results results) throws IOException {
    return """
        # Tested scenarios

        <!-- Generated from scenarios/results.tsv and scenarios/untested.md by the scenario runner. -->

        The latest result of each [scenario](dev/scenarios.md) on lab VMs. Some features [cannot run there](#cannot-run-in-the-lab), or have
        [no scenario yet](#no-scenario-yet).

        | scenario | proves | fixture | result | date | commit |
        |---|---|---|---|---|---|
        %s
        These scenarios are written in Java. "Untested" means that no complete run has been recorded.

        | class | proves | result | date | commit |
        |---|---|---|---|---|
        %s
        The accelerator `tcg` is an emulated CPU.

        | fixture | accelerator | versions |
        |---|---|---|
        %s
        %s"""
        .formatted(
            scenarios.stream().map(each -> result(each, results)).collect(Collectors.joining()),
            JavaScenario.claims().entrySet().stream()
                .map(
                    each ->
                        "| %s | %s | %s |\n"
                            .formatted(
                                each.getKey(), each.getValue(), verdict(each.getKey(), results)))
                .collect(Collectors.joining()),
            scenarios.stream()
                .flatMap(each -> versions(each, results).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining()),
            Files.readString(ScenarioFile.DIRECTORY.resolve("untested.md")));
  }

  private static String result(Scenario scenario, Results results) {
    return "| %s | %s | %s | %s |\n"
        .formatted(
            scenario.file().name(),
            String.join(" ", scenario.file().header("proves")),
            scenario.fixture().text(),
            verdict(scenario.id(), results));
  }

  private static String verdict(String id, Results results) {
    return results
        .of(id)
        .map(row -> row.verdict() + " | " + row.date() + " | " + row.commit())
        .orElse("untested | |");
  }

  private static Optional<String> versions(Scenario scenario, Results results) {
    return results
        .of(scenario.id())
        .map(
            row ->
                "| %s | %s | %s |\n"
                    .formatted(scenario.fixture().text(), row.accelerator(), row.versions()));
  }
}
