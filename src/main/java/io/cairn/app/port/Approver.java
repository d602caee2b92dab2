package io.cairn.app.port;

/** The operator's confirmation of plans. */
public interface Approver {
  /** Whether an operator can answer prompts. */
  boolean isInteractive();

  /** Whether an operator is also waiting for the result; false for a background job. */
  boolean isAttended();

  /** Whether the answer is exactly that word; throws {@link UserException} if not interactive. */
  boolean confirm(String question, String word);
}
