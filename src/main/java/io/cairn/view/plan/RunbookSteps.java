package io.cairn.view.plan;

import io.cairn.contract.step.Step;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The steps of a runbook. Identical steps on several nodes are merged, as long as that keeps their
 * dependency order.
 *
 * @param numbers the runbook's step numbers, from 1, by the id of the plan's step
 */
record RunbookSteps(List<StepFold> folds, Map<String, Integer> numbers) {
  static RunbookSteps of(Plan plan) {
    List<StepFold> folds = new ArrayList<>();
    Map<String, Integer> numbers = new LinkedHashMap<>();
    for (Step step : plan.steps()) {
      if (!numbers.containsKey(step.id())) {
        Set<String> done = new HashSet<>(numbers.keySet());
        List<Step> alike =
            plan.steps().stream()
                .filter(other -> !done.contains(other.id()) && alike(step, other))
                .filter(other -> done.containsAll(plan.after(other.id())))
                .toList();
        folds.add(new StepFold(alike));
        alike.forEach(one -> numbers.put(one.id(), folds.size()));
      }
    }
    return new RunbookSteps(List.copyOf(folds), numbers);
  }

  private static boolean alike(Step one, Step other) {
    return one.subject().equals(other.subject())
        && one.intent().equals(other.intent())
        && one.effect() == other.effect()
        && one.mark() == other.mark()
        && one.guards().equals(other.guards())
        && one.action().equals(other.action())
        && one.checks().equals(other.checks());
  }

  /** The numbers of the step's dependencies, as in {@code 1, 4}. */
  String before(StepFold fold, Plan plan) {
    return fold.steps().stream()
        .flatMap(step -> plan.after(step.id()).stream())
        .map(numbers::get)
        .distinct()
        .sorted()
        .map(String::valueOf)
        .collect(Collectors.joining(", "));
  }
}
