package io.cairn.app;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.file.SelectedNames;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.app.session.StaleCheck;
import io.cairn.contract.Context;
import io.cairn.contract.fact.Observed;
import io.cairn.graph.Cluster;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.view.plan.SavedPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/** {@code cairn plan} and {@code cairn runbook}: the steps that an apply would run. */
public record PlanCluster(Invocation invocation, SelectedNames names) {
  /**
   * A plan with the survey that it was made from.
   *
   * @param planned refused if a finding is an error
   * @param revision the nodes' last revision, if the plan is to be saved
   */
  public record Planned(
      Cluster cluster, Observed observed, Planner.Result planned, Optional<String> revision) {
    /** Ends the command if there is no plan. */
    public void requirePlan() {
      if (planned.isRefused()) {
        throw new UserException("no plan: correct the errors above first. Nothing was changed.");
      }
    }
  }

  public Planned plan() {
    return plan(_ -> Optional.empty());
  }

  /** A plan for {@link #save}; its reviewer is told if the checkout is stale. */
  public Planned pinned() {
    return plan(
        session -> {
          StaleCheck check = StaleCheck.of(session, invocation.source().text());
          check.show();
          return Optional.of(check.last().id());
        });
  }

  private Planned plan(Function<Session, Optional<String>> revision) {
    try (Session session = invocation.reading()) {
      Selection selection = names.in(session.cluster());
      Context context = session.connection().survey();
      return new Planned(
          session.cluster(),
          context.observed(),
          Planner.plan(context, selection),
          revision.apply(session));
    }
  }

  /** Saves the plan for {@link ApplyCluster#saved}. */
  public void save(Planned plan, Path path) {
    ClusterSource source = invocation.source();
    try {
      Files.writeString(
          path,
          SavedPlan.text(
              plan.planned(),
              plan.cluster(),
              source.path().toString(),
              source.digest(),
              plan.revision().orElseThrow()));
    } catch (IOException e) {
      throw new UserException("the plan cannot be saved as " + path + ": " + e.getMessage(), e);
    }
  }
}
