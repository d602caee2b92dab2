package io.cairn.engine.compose;

import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The order of updates: all downloads, then all snapshots, then the restarts. So a missing image
 * stops no application, and none stays frozen for its snapshot while another restarts.
 */
final class ComposeUpdates {
  private ComposeUpdates() {}

  static List<Step> of(List<ComposePlanner> changed, UpdateSnapshot.Source source) {
    List<Step> downloads = new ArrayList<>();
    // applications on one file system share a snapshot
    Set<Step> snapshots = new LinkedHashSet<>();
    List<Step> restarts = new ArrayList<>();
    for (ComposePlanner each : changed) {
      downloads.addAll(each.fetch("prepare", "the application has changed"));
      UpdateSnapshot snapshot = source.of(each.files().storage(), each.context());
      if (snapshot instanceof UpdateSnapshot.Taken taken) {
        taken.steps().stream().map(Step::withoutReason).forEach(snapshots::add);
      }
      restarts.add(each.update(snapshot));
    }
    List<Step> steps =
        new ArrayList<>(inOrder(Stream.concat(downloads.stream(), snapshots.stream()).toList()));
    Set<Condition> prepared = steps.stream().map(Condition::done).collect(Collectors.toSet());
    restarts.forEach(restart -> steps.add(restart.also(prepared, Set.of())));
    return steps;
  }

  /** The steps, each waiting for the one before it. */
  static List<Step> inOrder(List<Step> steps) {
    List<Step> ordered = new ArrayList<>();
    for (Step step : steps) {
      ordered.add(
          step.also(
              ordered.isEmpty() ? Set.of() : Set.of(Condition.done(ordered.getLast())),
              Set.of(Condition.done(step))));
    }
    return ordered;
  }
}
