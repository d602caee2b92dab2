package io.cairn.run;

import io.cairn.contract.step.StepWarning;
import io.cairn.shell.Reply;
import java.util.List;

/** The result of one step. */
public sealed interface StepResult {
  /** Success: the guards held, the commands ran, and the checks held. */
  record Done(Reply reply) implements StepResult {
    public List<String> warnings() {
      return StepWarning.in(reply.err());
    }
  }

  /** A refusal: a guard did not hold, so nothing was done. */
  record Refused(String guard, Reply reply) implements StepResult {}

  /** A failed command; the commands before it took effect. */
  record Failed(String command, Reply reply) implements StepResult {}

  /** A failed check: all commands ran, but without the intended result. */
  record Unproved(String check, Reply reply) implements StepResult {}

  /** A broken connection: whether the step ran is unknown until the next survey. */
  record Unknown(String why) implements StepResult {}
}
