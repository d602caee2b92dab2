package io.cairn.app;

import io.cairn.app.cloud.CloudInstances;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.ApplyOutcomes;
import io.cairn.app.session.ExportPasswords;
import io.cairn.app.session.FenceCredentials;
import io.cairn.app.session.InteractiveApprover;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.RecordedApply;
import io.cairn.app.session.Session;
import io.cairn.app.session.StaleCheck;
import io.cairn.app.session.WebhookUrl;
import io.cairn.contract.Context;
import io.cairn.contract.NewerScripts;
import io.cairn.graph.Cluster;
import io.cairn.operate.Apply;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.view.plan.SavedPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * {@code cairn apply}: brings the cloud and the nodes to the declared state.
 *
 * @param over the revision that may be replaced although this checkout has not seen it; 0 for none
 */
public record ApplyCluster(
    Invocation invocation, AcceptedLoss loss, boolean mayDowngrade, int over) {
  public ApplyCluster(Invocation invocation) {
    this(invocation, AcceptedLoss.NONE, false, 0);
  }

  /** Shows the plan for the selected part, and runs it once it is approved. */
  public Result run(SelectedNames names) {
    return apply(invocation.cloud(), names::in, Optional.empty());
  }

  /** Runs exactly the saved plan, or nothing. */
  public Result saved(Path path) {
    SavedPlan plan = read(path);
    Optional<CloudInstances> cloud = invocation.cloud();
    if (cloud.filter(CloudInstances::isToBeChanged).isPresent()) {
      throw new UserException(
          "a saved plan changes nothing in the cloud, and there is something to do: 'cairn plan'"
              + " shows it. Nothing was changed.");
    }
    return apply(cloud, _ -> plan.selection(), Optional.of(plan));
  }

  private Result apply(
      Optional<CloudInstances> cloud,
      Function<Cluster, Selection> part,
      Optional<SavedPlan> saved) {
    cloud.ifPresent(instances -> instances.create(invocation.yes(), () -> {}));
    Selection selection;
    Result result;
    try (Session session = invocation.changing("cairn apply")) {
      if (mayDowngrade) {
        session.connection().allowDowngrade();
      }
      String text = invocation.source().text();
      selection = part.apply(session.cluster());
      Context before = session.connection().survey().acceptingLoss(loss.in(session.cluster()));
      session.expect(() -> List.of(ApplyOutcomes.storePlan(text, before)));
      StaleCheck check = StaleCheck.of(session, text);
      saved.flatMap(SavedPlan::revision).ifPresent(check::requirePinned);
      RecordedApply apply =
          RecordedApply.of(session, check, selection, over, invocation.yes() || saved.isPresent());
      Apply.Approver approver =
          saved
              .<Apply.Approver>map(plan -> new Agreed(plan, session))
              .orElseGet(() -> new InteractiveApprover(session));
      FenceCredentials approval = new FenceCredentials(session, before, approver);
      result = apply.finish(apply.run(before, approval), before);
      if (result == Result.DONE && mayDowngrade && selection.isAll()) {
        Plan last = Plan.of(new NewerScripts(before).recordDowngrade());
        result = Result.of(last.isEmpty() || session.run(last));
      }
      if (result == Result.DONE) {
        new ExportPasswords(session).askForMissing(before, selection);
        new WebhookUrl(session).askIfMissing(before, selection);
      }
    }
    // the unselected layers may still use a volume or an address
    if (result == Result.DONE && selection.isAll()) {
      cloud.ifPresent(CloudInstances::releaseUnused);
    }
    return result;
  }

  private SavedPlan read(Path path) {
    try {
      SavedPlan plan =
          SavedPlan.read(Files.readString(path))
              .orElseThrow(
                  () -> new UserException(path + " is not a plan saved by this version of Cairn."));
      if (!plan.digest().equals(invocation.source().digest())) {
        throw new UserException(
            invocation.source().path()
                + " is not the file that the saved plan was made from ("
                + plan.file()
                + "), or was changed since. Plan again. Nothing was changed.");
      }
      return plan;
    } catch (IOException e) {
      throw new UserException("the saved plan " + path + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Approves the saved plan and no other. */
  private record Agreed(SavedPlan plan, Session session) implements Apply.Approver {
    @Override
    public boolean approves(Planner.Result planned) {
      List<String> differences = plan.differences(planned.plan(), session.cluster());
      if (!differences.isEmpty()) {
        throw new UserException(
            "the nodes are not as they were when the plan was approved:\n  "
                + String.join("\n  ", differences)
                + "\nPlan again. Nothing was changed.");
      }
      return true;
    }

    @Override
    public boolean approvesMore(Planner.Result more) {
      InteractiveApprover.showMore(more, session);
      return false;
    }
  }
}
