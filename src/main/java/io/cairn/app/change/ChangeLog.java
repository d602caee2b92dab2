package io.cairn.app.change;

import io.cairn.app.change.ChangeState.Line;
import io.cairn.plan.Plan;
import io.cairn.run.RunEvent;
import io.cairn.run.StepResult;
import io.cairn.view.plan.Progress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages and the progress of a change. Its threads write here, and requests read. */
final class ChangeLog {
  /** The page is sent again at each new line; the journal has all steps. */
  private static final int MOST_LINES = 60;

  private final List<Line> lines = new ArrayList<>();
  private int lasting;
  private boolean hasRun;
  private boolean hasRunInThisCall;
  private boolean hasFailedStep;
  private String activity = "";
  private Optional<Progress> progress = Optional.empty();

  /** Starts a call of the use case. It repeats the messages of a call that only planned. */
  synchronized void nextCall() {
    if (!hasRunInThisCall) {
      lines.subList(lasting, lines.size()).clear();
    }
    lasting = lines.size();
    hasRunInThisCall = false;
  }

  synchronized void add(Line line) {
    lines.add(line);
  }

  synchronized void setActivity(String text) {
    activity = text;
  }

  synchronized void begins(Plan plan) {
    hasRun = true;
    hasRunInThisCall = true;
    progress = Optional.of(Progress.of(plan));
  }

  synchronized void saw(RunEvent event) {
    // the page shows no elapsed time for a running step
    progress = progress.map(before -> before.after(event, Duration.ZERO));
    if (event instanceof RunEvent.Ended(var step, var result, var took)) {
      boolean isDone = result instanceof StepResult.Done;
      hasFailedStep |= !isDone;
      lines.add(new Line.StepEnded(step, isDone, took));
    }
    if (event instanceof RunEvent.Ended(_, StepResult.Done done, _)) {
      done.warnings().forEach(warning -> lines.add(new Line.Warning(warning)));
    }
  }

  synchronized void ends() {
    progress = Optional.empty();
  }

  /** Whether a plan has begun. */
  synchronized boolean hasRun() {
    return hasRun;
  }

  synchronized boolean hasFailedStep() {
    return hasFailedStep;
  }

  /** The latest lines. */
  synchronized List<Line> lines() {
    return List.copyOf(lines.subList(Math.max(0, lines.size() - MOST_LINES), lines.size()));
  }

  synchronized String activity() {
    return activity;
  }

  synchronized Optional<Progress> progress() {
    return progress;
  }
}
