package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.engine.rehearsal.RehearsalPlanner;
import io.cairn.engine.rehearsal.RehearsalReport;
import io.cairn.engine.rehearsal.RehearsedService;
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
      List<RehearsedService> services = chosen(session);
      Context before = session.survey();
      List<RehearsalPlanner> rehearsals = services.stream().map(it -> ready(it, before)).toList();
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
  }

  private List<RehearsedService> chosen(Session session) {
    Optional<Layer> named = layer.map(session::layer);
    List<RehearsedService> services =
        RehearsedService.all(session.cluster()).stream()
            .filter(each -> named.map(each.layer()::equals).orElse(true))
            .toList();
    if (services.isEmpty()) {
      throw new UserException(
          layer.map(name -> name + " has no rehearsal.").orElse("No service has a rehearsal.")
              + " Add 'rehearse: { every: daily }' to a service, and run 'cairn apply'.");
    }
    return services;
  }

  private static RehearsalPlanner ready(RehearsedService service, Context context) {
    List<NodeName> standbys = service.standbys(context);
    if (standbys.size() != 1) {
      throw new UserException(
          service.name() + " needs an active node and a standby that answers; see 'cairn status'.");
    }
    RehearsalPlanner planner = new RehearsalPlanner(service, standbys.getFirst(), context);
    if (planner.install().isPresent()) {
      throw new UserException(
          "The rehearsal of " + service.name() + " is not as declared: 'cairn apply' first.");
    }
    return planner;
  }

  private static Result report(RehearsalPlanner rehearsal, Context after, Session session) {
    Optional<RehearsalReport> report =
        RehearsalReport.of(rehearsal.service(), rehearsal.node(), after);
    report.ifPresent(it -> session.reporter().findings(it.findings()));
    Optional<RehearsalReport> verdict = report.filter(RehearsalReport::isConclusive);
    session.say(
        "%s on %s: %s."
            .formatted(
                rehearsal.service().name(),
                rehearsal.node(),
                verdict.map(RehearsalReport::summary).orElse("inconclusive")));
    return verdict.map(it -> Result.of(!it.hasFailed())).orElse(Result.ATTENTION);
  }
}
