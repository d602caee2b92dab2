package io.cairn.app.session;

import io.cairn.app.port.Reporter;
import io.cairn.app.port.Result;
import io.cairn.cluster.edit.FromEdit;
import io.cairn.contract.Context;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.graph.unit.Plural;
import io.cairn.operate.Apply;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.view.plan.PartialPlanText;

/** The end of an apply: its report, and the update of the nodes' copy of the cluster file. */
public final class ApplyOutcomes {
  private ApplyOutcomes() {}

  /** Reports the outcome. */
  public static Result report(Apply.Outcome outcome, Session session) {
    Reporter reporter = session.reporter();
    switch (outcome) {
      case Apply.Outcome.NothingToDo(var planned) -> {
        reporter.findings(planned.findings());
        reporter.say(nothingToDo(planned, session));
        return Result.DONE;
      }
      case Apply.Outcome.Applied(var steps, var after) -> {
        reporter.say(
            "Applied: "
                + Plural.of(steps, "step")
                + ", and a new survey finds nothing left to do"
                + (after.selection().isAll()
                    ? "."
                    : " in the selected part. " + PartialPlanText.leftOut(after)));
        return Result.DONE;
      }
      case Apply.Outcome.Refused(var planned) -> {
        reporter.findings(planned.findings());
        reporter.warn("refused; nothing was changed.");
      }
      case Apply.Outcome.Declined() -> reporter.warn("not approved; nothing was changed.");
      case Apply.Outcome.Stopped(var report) -> session.reportIncomplete(report);
      case Apply.Outcome.Failed(var report) -> session.reportIncomplete(report);
      case Apply.Outcome.NotBack(var after) -> {
        reporter.findings(after.findings());
        reporter.warn(
            "stopped after the reboot: a node did not come back as planned. Check it, then run 'cairn apply' again.");
      }
      case Apply.Outcome.MoreToDo _ ->
          reporter.warn(
              "the steps above were not approved, and have not run. 'cairn apply' runs them.");
      case Apply.Outcome.NotSettled(var remaining) -> {
        reporter.findings(remaining.findings());
        if (!remaining.isRefused()) {
          reporter.plan(remaining, session.cluster());
        }
        reporter.warn(
            "every step ran, but the differences above remain. Check them, then run 'cairn apply' again.");
      }
    }
    return Result.FAILED;
  }

  private static String nothingToDo(Planner.Result planned, Session session) {
    if (!planned.selection().isAll()) {
      return "Nothing to do in the selected part. " + PartialPlanText.leftOut(planned);
    }
    return planned.findings().isEmpty()
        ? "Nothing to do: every node is as " + session.cluster().name() + " says."
        : "Nothing to do, but see the findings above.";
  }

  /** Reports the outcome of applying that text; after a success, stores the text on the nodes. */
  static Result finish(Apply.Outcome outcome, String text, Context surveyed, Session session) {
    Result result = report(outcome, session);
    return result == Result.DONE ? store(text, surveyed, session) : result;
  }

  /** Updates the copy of the cluster file that goes into backups, to rebuild a lost cluster. */
  public static Result store(String text, Context surveyed, Session session) {
    Plan keep = storePlan(text, surveyed);
    return Result.of(keep.isEmpty() || session.run(keep));
  }

  /** The steps of {@link #store}. */
  public static Plan storePlan(String text, Context surveyed) {
    return Plan.of(BackupOperations.keep(FromEdit.inlined(text, surveyed.cluster()), surveyed));
  }
}
