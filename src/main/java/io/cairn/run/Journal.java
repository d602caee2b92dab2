package io.cairn.run;

import io.cairn.contract.step.Step;

/** The record of every command with its result; secrets never reach it. */
@FunctionalInterface
public interface Journal {
  /**
   * Called before a step's script is sent and after it ended; must not lose an entry once it
   * returned.
   */
  void write(RunEvent event, String script);

  /** A journal that discards everything, for runs whose commands are recorded elsewhere. */
  Journal NONE = (_, _) -> {};

  /** The script to record. It excludes the step's input, which may be a secret. */
  static String kept(Step step) {
    return StepScript.of(step);
  }
}
