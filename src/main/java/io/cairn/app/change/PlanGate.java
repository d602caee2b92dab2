package io.cairn.app.change;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.UserException;
import io.cairn.graph.Cluster;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The check between one call of a use case and the nodes: only approved plans pass. Any other plan
 * ends the call, which releases the node locks, so that no lock waits for a browser.
 */
final class PlanGate {
  private final Optional<ChangeProposal> approved;
  private final ClusterSource source;
  private final String fileDigest;
  private Supplier<List<Plan>> expected = List::of;
  private boolean hasAdmitted;

  /** The end of a call at a plan that was not approved. */
  static final class NotApproved extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Optional<ChangeProposal> proposal;

    private NotApproved(Optional<ChangeProposal> proposal) {
      this.proposal = proposal;
    }

    /** The plans to ask for; empty if earlier plans have run, so that planning must start again. */
    Optional<ChangeProposal> proposal() {
      return proposal;
    }
  }

  /** A gate for a use case that has yet to read the cluster file. */
  PlanGate(Optional<ChangeProposal> approved, ClusterSource source) {
    this.approved = approved;
    this.source = source;
    this.fileDigest = source.digest();
  }

  void expect(Supplier<List<Plan>> plans) {
    expected = plans;
  }

  /** Throws {@link NotApproved} unless the plan may run. */
  void admit(Plan plan, Cluster cluster) {
    if (plan.isEmpty()) {
      return;
    }
    if (hasAdmitted) {
      if (!approved.orElseThrow().includes(plan)) {
        throw new NotApproved(Optional.empty());
      }
      return;
    }
    if (!source.digest().equals(fileDigest)) {
      throw new UserException(source.path() + " was edited during the survey. Plan again.");
    }
    ChangeProposal proposal = new ChangeProposal(cluster, fileDigest, withExpected(plan));
    if (approved.filter(proposal::isSameAs).isEmpty()) {
      throw new NotApproved(Optional.of(proposal));
    }
    hasAdmitted = true;
  }

  private List<Plan> withExpected(Plan first) {
    return Stream.concat(
            Stream.of(first),
            expected.get().stream()
                .filter(plan -> !plan.isEmpty() && !plan.after().equals(first.after())))
        .toList();
  }
}
