package io.cairn.operate;

import io.cairn.contract.step.Step;
import io.cairn.engine.address.AddressMove;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.run.Runner;
import java.util.ArrayList;
import java.util.List;

/** The move of a floating IP without storage. */
public final class FloatingIpMove {
  private FloatingIpMove() {}

  /**
   * The result of the operation.
   *
   * @param notRestored the nodes on which the rollback of an incomplete move failed
   */
  public record Outcome(Runner.Report report, List<NodeName> notRestored) {
    public Outcome {
      notRestored = List.copyOf(notRestored);
    }
  }

  /** Runs the move, and rolls it back if a step fails or the operator stops it. */
  public static Outcome run(ClusterConnection site, AddressMove move, NodeName to) {
    Runner.Report report = site.run(Plan.of(move.steps(to)));
    List<NodeName> notRestored = new ArrayList<>();
    if (!report.isComplete()) {
      // a plan for each node: a node that has died must not keep the others from their priority
      for (Step step : move.rollback()) {
        if (!site.runThrough(Plan.of(List.of(step))).isComplete()) {
          notRestored.add(step.node());
        }
      }
    }
    return new Outcome(report, notRestored);
  }
}
