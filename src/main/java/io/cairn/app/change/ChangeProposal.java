package io.cairn.app.change;

import io.cairn.contract.step.Effect;
import io.cairn.graph.Cluster;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The plans of a change, in their order, as the operator sees and approves them.
 *
 * @param fileDigest of the cluster file, which also says on which hosts the steps run
 */
public record ChangeProposal(Cluster cluster, String fileDigest, List<Plan> plans) {
  public ChangeProposal {
    plans = List.copyOf(plans);
  }

  /** Whether a step formats, overwrites or deletes storage. */
  boolean isDestructive() {
    return plans.stream()
        .flatMap(plan -> plan.steps().stream())
        .anyMatch(step -> step.effect() == Effect.DESTRUCTIVE);
  }

  boolean includes(Plan plan) {
    return plans.stream().anyMatch(plan::isSameAs);
  }

  boolean isSameAs(ChangeProposal other) {
    return fileDigest.equals(other.fileDigest)
        && plans.size() == other.plans.size()
        && IntStream.range(0, plans.size())
            .allMatch(index -> plans.get(index).isSameAs(other.plans.get(index)));
  }
}
