package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.ApplyOutcomes;
import io.cairn.app.session.InteractiveApprover;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.RecordedApply;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.operate.Apply;
import io.cairn.plan.Planner;
import io.cairn.view.plan.PlanJson;
import java.util.function.Predicate;

/**
 * An edit of the cluster file, followed by its apply.
 *
 * @param verb the command's name; the old file is kept as {@code FILE.before-VERB}
 * @param isIgnored whether a plan leaves the edited value unapplied, which refuses the command
 * @param unchanged the message if the nodes match the new file already
 */
record FileChange(
    Invocation invocation, String verb, Predicate<Planner.Result> isIgnored, String unchanged) {

  /** Shows or applies the change to that text. */
  Result run(String text, String command, ChangeMode mode) {
    ClusterFile changed = invocation.source().parse(text);
    if (mode instanceof ChangeMode.Real) {
      return apply(changed, text, command);
    }
    try (Session session = invocation.reading(changed)) {
      Planner.Result planned = Planner.plan(session.survey());
      requirePossible(planned);
      if (mode instanceof ChangeMode.DryRunJson(var json)) {
        json.accept(PlanJson.of(planned, session.cluster()));
      } else {
        session.reporter().plan(planned, session.cluster());
      }
      return Result.ofPending(planned.plan());
    }
  }

  /** Reports the findings, and ends the command if they refuse the change. */
  private void requirePossible(Planner.Result planned) {
    invocation.reporter().findings(planned.findings());
    if (planned.isRefused() || isIgnored.test(planned)) {
      throw new UserException("cannot " + verb + ": see above. Nothing was changed.");
    }
  }

  private Result apply(ClusterFile changed, String text, String command) {
    try (Session session = invocation.changing(changed, command)) {
      Context context = session.survey();
      Apply.Approver approver =
          new InteractiveApprover(session).after(planned -> isApproved(planned, session, text));
      RecordedApply apply = RecordedApply.ofEdit(session, invocation.source().text(), text);
      Apply.Outcome outcome = apply.run(context, approver);
      if (outcome instanceof Apply.Outcome.NothingToDo(var planned)) {
        requirePossible(planned);
        invocation.source().replace(verb, text);
        apply.complete();
        session.say(unchanged);
        return ApplyOutcomes.store(text, context, session);
      }
      return apply.finish(outcome, context);
    }
  }

  private boolean isApproved(Planner.Result planned, Session session, String text) {
    if (isIgnored.test(planned)) {
      requirePossible(planned);
    }
    boolean approved = new InteractiveApprover(session).approves(planned);
    if (approved) {
      // before the first step, so that an apply can finish an interrupted change
      invocation.source().replace(verb, text);
    }
    return approved;
  }
}
