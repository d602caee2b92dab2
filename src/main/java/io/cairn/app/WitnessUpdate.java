package io.cairn.app;

import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.plan.Plan;
import java.time.Duration;

/**
 * The steps that set or lift the witness's block of a node. They run apart from a command's other
 * steps, which must not depend on the witness.
 */
record WitnessUpdate(Plan plan) {
  /** The longest that a witness with a hung disk delays a failover. */
  private static final Duration LIMIT = Duration.ofSeconds(60);

  static WitnessUpdate due(Context now) {
    return new WitnessUpdate(Plan.of(new WitnessBlock(now).steps()));
  }

  /** False after a failure, which is reported. */
  boolean run(Session session) {
    return plan.isEmpty() || session.isComplete(session.connection().runWithin(plan, LIMIT));
  }
}
