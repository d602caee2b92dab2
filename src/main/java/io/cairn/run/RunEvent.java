package io.cairn.run;

import io.cairn.contract.step.Step;
import java.time.Duration;

/** An event during the run of a plan. */
public sealed interface RunEvent {
  Step step();

  /** The start of a step: its script was sent. */
  record Started(Step step) implements RunEvent {}

  /** A progress report of a step, as in {@code 43 %, 18 MiB/s, 2 min left}. */
  record Progressed(Step step, String text) implements RunEvent {}

  /** The end of a step. */
  record Ended(Step step, StepResult result, Duration took) implements RunEvent {}
}
