package io.cairn.app.port;

import io.cairn.plan.Plan;
import java.util.List;
import java.util.function.Supplier;

/** The operator's confirmation of plans. */
public interface Approver {
  /** Whether an operator can answer prompts. */
  boolean isInteractive();

  /** Whether an operator is also waiting for the result; false for a background job. */
  boolean isAttended();

  /** Whether the call only looks for its first plan, and must change nothing. */
  default boolean isPreview() {
    return false;
  }

  /** Whether the answer is exactly that word; throws {@link UserException} if not interactive. */
  boolean confirm(String question, String word);

  /**
   * Receives the plans that a use case expects to run without a question, in their order. A front
   * end that asks for every plan can then ask once for all of them.
   */
  default void expect(Supplier<List<Plan>> plans) {}
}
