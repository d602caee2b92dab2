package io.cairn.app.session;

import io.cairn.operate.Apply;
import io.cairn.plan.Planner;
import java.util.function.Predicate;

/** Shows each plan of an apply, and asks for confirmation. */
public record InteractiveApprover(Session session) implements Apply.Approver {
  @Override
  public boolean approves(Planner.Result planned) {
    session.show(planned);
    return session.invocation().agrees();
  }

  @Override
  public boolean approvesMore(Planner.Result more) {
    showMore(more, session);
    Invocation invocation = session.invocation();
    return (invocation.yes() || invocation.frontend().approver().isInteractive())
        && invocation.agrees();
  }

  /** Leaves the first plan to that predicate, and asks for any further one. */
  public Apply.Approver after(Predicate<Planner.Result> first) {
    return new Apply.Approver() {
      @Override
      public boolean approves(Planner.Result planned) {
        return first.test(planned);
      }

      @Override
      public boolean approvesMore(Planner.Result more) {
        return InteractiveApprover.this.approvesMore(more);
      }
    };
  }

  /** Shows the steps that only the survey after the first plan revealed. */
  public static void showMore(Planner.Result more, Session session) {
    session.say("\nThe new survey shows further steps:");
    session.show(more);
  }
}
