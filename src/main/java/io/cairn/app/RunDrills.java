package io.cairn.app;

import io.cairn.app.file.NameLookup;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.drill.Drill;
import io.cairn.drill.DrillResult;
import io.cairn.drill.Failure;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.ClusterName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Drills;
import io.cairn.operate.Recovery;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code cairn drill}: causes failures on purpose, and checks how the cluster recovers.
 *
 * @param node where the failure happens; without one, on the node with most primaries
 */
public record RunDrills(Invocation invocation, Optional<String> node) {
  /** The receiver of the results so far, after each drill. */
  @FunctionalInterface
  public interface Listener {
    void ended(ClusterName cluster, List<DrillResult> results);
  }

  /** Every kind of drill, possible on this cluster or not. */
  public List<Drill> list() {
    try (Session session = invocation.reading()) {
      Context context = session.survey();
      return Stream.of(Failure.values()).map(failure -> drill(context, failure)).toList();
    }
  }

  /**
   * Runs the drills in rounds, until a round has an unexpected result.
   *
   * @param failure without one, every drill that is possible
   */
  public List<DrillResult> run(Optional<Failure> failure, int rounds, Listener listener) {
    try (Session session = invocation.changing("cairn drill")) {
      List<DrillResult> results = new ArrayList<>();
      for (int round = 0;
          round < rounds && results.stream().allMatch(DrillResult::passed);
          round++) {
        for (Failure next : failure.map(List::of).orElse(List.of(Failure.values()))) {
          Drill drill = drill(healthy(session.survey()), next);
          if (drill.impossible().isEmpty()) {
            results.add(run(session, drill));
            listener.ended(session.cluster().name(), List.copyOf(results));
          } else if (failure.isPresent()) {
            throw new UserException(drill.impossible().get() + ". Nothing was changed.");
          }
        }
      }
      return results;
    }
  }

  /** Returns the survey if the cluster is healthy; otherwise ends the command. */
  static Context healthy(Context context) {
    Verdict verdict = Verdict.of(Status.of(context));
    if (!verdict.isHealthy()) {
      throw new UserException("a drill needs a healthy cluster. " + verdict.text());
    }
    new AdminStates(context)
        .layers()
        .forEach(layer -> ControlLayer.requireUnmarked(layer, context));
    return context;
  }

  private Drill drill(Context context, Failure failure) {
    Cluster cluster = context.cluster();
    NodeName where =
        node.map(name -> NameLookup.node(cluster, name))
            .or(
                () ->
                    cluster.nodes().keySet().stream()
                        .max(Comparator.comparing(each -> Recovery.inUse(context, each).size())))
            .orElseThrow();
    return new Drill(cluster, failure, where, Recovery.inUse(context, where));
  }

  private DrillResult run(Session session, Drill drill) {
    session
        .reporter()
        .progress(
            "\n" + drill.failure().word() + ": " + drill.failure().text() + ", " + drill.node());
    if (!invocation.isLab()) {
      invocation.requireAgreement(
          "These are real servers. To go on, type the cluster's name:",
          session.cluster().name().text());
    }
    return new Drills(
            session.connection(),
            session::another,
            context -> Verdict.of(Status.of(context)).isHealthy())
        .run(drill)
        .orElseThrow(
            () ->
                new UserException(
                    "the drill did not begin: either no client can write to the file systems, or the step above failed."));
  }
}
