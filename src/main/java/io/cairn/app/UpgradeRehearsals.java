package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.cluster.ClusterFile;
import io.cairn.contract.Context;
import io.cairn.contract.LayerState;
import io.cairn.diagnostic.Code;
import io.cairn.engine.rehearsal.RehearsalPlanner;
import io.cairn.engine.rehearsal.RehearsalReport;
import io.cairn.engine.rehearsal.RehearsedWorkload;
import io.cairn.graph.name.NodeName;
import io.cairn.view.status.Status;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rehearsals of an upgrade, before a workload moves. A rehearsal gives way to the node lock, so
 * the caller must not hold that.
 */
record UpgradeRehearsals(Invocation invocation, ClusterFile file) {
  boolean areDeclared() {
    return !RehearsedWorkload.all(file.cluster()).isEmpty();
  }

  /** Rehearses the workloads that would leave the node, unless they have a current pass. */
  void beforeLeaving(NodeName node) {
    rehearse(
        each ->
            each.context().activeOn(each.workload().resource()).contains(node)
                && each.report(each.context()).filter(RehearsalReport::isCurrent).isEmpty(),
        "Nothing has left %s.".formatted(node));
  }

  /** Rehearses the workloads that the upgraded node could take over. */
  void beforeReturning(NodeName node) {
    rehearse(
        each -> each.node().equals(node),
        "%1$s is upgraded, and nothing was moved back; 'cairn maintain %1$s --done' does that."
            .formatted(node));
  }

  private void rehearse(Predicate<RehearsalPlanner> isConcerned, String state) {
    if (!areDeclared()) {
      return;
    }
    try (Session session = invocation.reading(file)) {
      List<RehearsalPlanner> due = possible(session.survey()).filter(isConcerned).toList();
      List<RehearsalPlanner> ready = due.stream().filter(it -> it.install().isEmpty()).toList();
      Result result = ready.isEmpty() ? Result.DONE : Rehearse.run(session, ready);
      boolean lacksVerdict = result == Result.ATTENTION || ready.size() < due.size();
      if (result == Result.FAILED || (lacksVerdict && hasFailure(due, session.survey()))) {
        throw new UserException(
            "a rehearsal has not passed, so the upgrade ends here. "
                + state
                + "\nRepair the standby until 'cairn rehearse' passes, or upgrade it first. Then run this command again.");
      }
      if (lacksVerdict) {
        session
            .reporter()
            .warn(
                "A rehearsal was inconclusive, or needs 'cairn apply'. The upgrade continues: a move that fails is rolled back.");
      }
    }
  }

  /** An earlier failure stands until a rehearsal passes. */
  private static boolean hasFailure(List<RehearsalPlanner> rehearsals, Context survey) {
    return rehearsals.stream()
        .flatMap(each -> each.report(survey).stream())
        .anyMatch(RehearsalReport::hasFailed);
  }

  private static Stream<RehearsalPlanner> possible(Context context) {
    List<LayerState> states = Status.of(context).layers();
    return RehearsedWorkload.all(context.cluster()).stream()
        .filter(workload -> !needsCleanShutdown(workload, states))
        .flatMap(
            workload ->
                workload.standbys(context).stream()
                    .map(standby -> new RehearsalPlanner(workload, standby, context)));
  }

  /**
   * A new major version of MariaDB starts after a move, but not on the snapshot of a running one.
   */
  private static boolean needsCleanShutdown(RehearsedWorkload workload, List<LayerState> states) {
    return states.stream()
        .filter(state -> state.layer().equals(workload.name()))
        .flatMap(state -> state.findings().stream())
        .anyMatch(finding -> finding.is(Code.SERVICE_NO_CRASH_RECOVERY));
  }
}
