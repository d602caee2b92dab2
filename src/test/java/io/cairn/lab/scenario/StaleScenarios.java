package io.cairn.lab.scenario;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The choice of scenarios for a limited time: first those whose last pass is oldest. */
record StaleScenarios(List<Scenario> all, Results results) {
  /** The estimate for a fixture or a scenario that has not passed. */
  private static final long UNKNOWN_SECONDS = 300;

  /** With the gate, a longer scenario could exceed the time limit of CI. */
  private static final long CI_SECONDS = 1500;

  /** First the scenarios that have not passed, then the oldest passes. */
  List<Scenario> within(Duration budget) {
    return fitting(oldestFirst(), budget);
  }

  /**
   * First the scenarios that cover a changed file. An untested one has no known duration, and is
   * left to a run that can record its result.
   *
   * @param turn how many to skip; CI records nothing, and would always choose the same
   */
  List<Scenario> forCi(Duration budget, int turn, List<String> changedFiles) {
    List<Scenario> queue = new ArrayList<>(oldestFirst());
    queue.removeIf(
        each -> results.of(each.id()).filter(row -> row.seconds() <= CI_SECONDS).isEmpty());
    // the recorded durations leave out the installation of OpenStack and its image
    queue.removeIf(each -> each.fixture().isIsolated());
    Collections.rotate(queue, -turn);
    queue.sort(Comparator.comparing(each -> changedFiles.stream().noneMatch(each::covers)));
    return fitting(queue, budget);
  }

  private List<Scenario> oldestFirst() {
    return all.stream()
        .sorted(
            Comparator.comparing(each -> pass(each).map(Results.Row::date).orElse(LocalDate.MIN)))
        .toList();
  }

  /** At least one scenario, and then all that fit. */
  private List<Scenario> fitting(List<Scenario> queue, Duration budget) {
    List<Scenario> chosen = new ArrayList<>();
    long left = budget.toSeconds();
    for (Scenario scenario : queue) {
      long seconds = pass(scenario).map(Results.Row::seconds).orElse(UNKNOWN_SECONDS);
      if (chosen.stream().noneMatch(other -> other.fixture().equals(scenario.fixture()))) {
        seconds += pass(scenario).map(Results.Row::fixtureSeconds).orElse(UNKNOWN_SECONDS);
      }
      if (chosen.isEmpty() || seconds <= left) {
        chosen.add(scenario);
        left -= seconds;
      }
    }
    return chosen;
  }

  private Optional<Results.Row> pass(Scenario scenario) {
    return results.of(scenario.id()).filter(Results.Row::hasPassed);
  }
}
