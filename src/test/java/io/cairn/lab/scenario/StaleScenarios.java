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

  /**
   * At least one scenario, and then all that fit.
   *
   * @param turn how many to skip; CI records nothing, and would always choose the same
   */
  List<Scenario> within(Duration budget, int turn) {
    List<Scenario> queue = new ArrayList<>(all);
    queue.sort(
        Comparator.comparing(each -> pass(each).map(Results.Row::date).orElse(LocalDate.MIN)));
    Collections.rotate(queue, -turn);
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
    return results.of(scenario).filter(Results.Row::hasPassed);
  }
}
