package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.rehearsal.RehearsalPlanner;
import io.cairn.engine.rehearsal.RehearsalReport;
import io.cairn.engine.rehearsal.RehearsedWorkload;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code cairn rehearse}; without a layer, for all that have {@code rehearse}. It takes no lock, so
 * that no other command has to wait for it.
 */
public record Rehearse(Invocation invocation, Optional<String> layer) {
  public Result run() {
    try (Session session = invocation.reading()) {
      List<RehearsedWorkload> workloads = chosen(session);
      Context before = session.survey();
      return run(session, workloads.stream().map(it -> ready(it, before)).toList());
    }
  }

  /** Fails if a copy has failed, and needs attention if a rehearsal was inconclusive. */
  static Result run(Session session, List<RehearsalPlanner> rehearsals) {
    Plan plan = Plan.of(rehearsals.stream().map(RehearsalPlanner::run).toList());
    if (!session.isComplete(session.connection().runAsItIs(plan))) {
      return Result.FAILED;
    }
    Context after = session.connection().quickSurvey();
    List<Result> results = new ArrayList<>();
    for (RehearsalPlanner each : rehearsals) {
      results.add(report(each, after, session));
    }
    return results.contains(Result.FAILED)
        ? Result.FAILED
        : results.contains(Result.ATTENTION) ? Result.ATTENTION : Result.DONE;
  }

  private List<RehearsedWorkload> chosen(Session session) {
    Optional<Layer> named = layer.map(session::layer);
    List<RehearsedWorkload> workloads =
        RehearsedWorkload.all(session.cluster()).stream()
            .filter(each -> named.map(each.layer()::equals).orElse(true))
            .toList();
    if (workloads.isEmpty()) {
      throw new UserException(
          layer.map(name -> name + " has no rehearsal.").orElse("No layer has a rehearsal.")
              + " Add 'rehearse: { every: daily }' to a service, container or VM, and run 'cairn apply'.");
    }
    return workloads;
  }

  private static RehearsalPlanner ready(RehearsedWorkload workload, Context context) {
    List<NodeName> standbys = workload.standbys(context);
    if (standbys.size() != 1) {
      throw new UserException(
          workload.name()
              + " needs an active node and a standby that answers; see 'cairn status'.");
    }
    RehearsalPlanner planner = new RehearsalPlanner(workload, standbys.getFirst(), context);
    if (planner.install().isPresent()) {
      throw new UserException(
          "The rehearsal of " + workload.name() + " is not as declared: 'cairn apply' first.");
    }
    return planner;
  }

  private static Result report(RehearsalPlanner rehearsal, Context after, Session session) {
    Optional<RehearsalReport> report = rehearsal.report(after);
    report.ifPresent(it -> session.reporter().findings(it.findings()));
    Optional<RehearsalReport> verdict = report.filter(RehearsalReport::isConclusive);
    session.say(
        "%s on %s: %s."
            .formatted(
                rehearsal.workload().name(),
                rehearsal.node(),
                verdict.map(RehearsalReport::summary).orElse("inconclusive")));
    return verdict.map(it -> Result.of(!it.hasFailed())).orElse(Result.ATTENTION);
  }
}
