package io.cairn.app.change;

import io.cairn.contract.step.Step;
import io.cairn.view.plan.Progress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A change at one moment.
 *
 * @param id new in each phase, so that an answer applies only to the state that the operator saw
 * @param since the start of the phase
 * @param proposal present while the change is {@code WAITING}, or {@code REFUSED} for its plans
 * @param activity a survey or a wait that is in progress; empty text otherwise
 * @param progress of the plan that is running
 */
public record ChangeState(
    String id,
    ChangeRequest request,
    Phase phase,
    Instant since,
    Optional<ChangeProposal> proposal,
    List<Line> log,
    String activity,
    Optional<Progress> progress) {
  public ChangeState {
    log = List.copyOf(log);
  }

  /** The phases of a change. */
  public enum Phase {
    PLANNING,
    WAITING,
    RUNNING,
    STOPPING,
    DONE,
    FAILED,
    STOPPED,
    /** The change needs the command line. */
    REFUSED;

    public boolean isEnded() {
      return compareTo(DONE) >= 0;
    }
  }

  /** An entry of the log. */
  public sealed interface Line {
    record Message(String text) implements Line {}

    record Warning(String text) implements Line {}

    /** Text that is laid out for a terminal: findings, a failure, or a command to type. */
    record Preformatted(String text) implements Line {}

    record StepEnded(Step step, boolean isDone, Duration took) implements Line {}
  }
}
