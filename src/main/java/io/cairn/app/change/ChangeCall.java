package io.cairn.app.change;

import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.Approver;
import io.cairn.app.port.Frontend;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.graph.Cluster;
import io.cairn.plan.Plan;
import io.cairn.provider.lab.local.LabFailure;
import io.cairn.provider.openstack.CloudFailure;
import io.cairn.run.Journal;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One call of a use case, with the front end that answers its questions for the web page. */
final class ChangeCall implements Approver {
  private final Invocation server;
  private final ChangeLog log;
  private final ChangeReporter reporter;
  private final BooleanSupplier isStopRequested;
  private Optional<PlanGate> gate = Optional.empty();
  private Optional<ProgressListener> console = Optional.empty();
  private Optional<String> unanswered = Optional.empty();
  private boolean isPreview;

  /** The end of a call. */
  sealed interface Outcome {
    /** The use case has ended, and the log has its result. */
    record Ended(boolean isDone) implements Outcome {}

    /** Nothing has run, because these plans are not the approved ones. */
    record Proposed(ChangeProposal proposal) implements Outcome {}

    /** Approved plans have run, and were followed by another one. */
    record Outdated() implements Outcome {}

    /**
     * The use case has ended at a question that only the command line may answer.
     *
     * @param need completes "This change needs"
     */
    record Unanswered(String need) implements Outcome {}
  }

  /** A call for the cluster of that {@code cairn serve}. */
  ChangeCall(Invocation server, ChangeLog log, BooleanSupplier isStopRequested) {
    this.server = server;
    this.log = log;
    this.reporter = new ChangeReporter(log, server.reporter());
    this.isStopRequested = isStopRequested;
  }

  /** Calls the use case up to its first plan, and so changes nothing. */
  Outcome plan(ChangeRequest request) {
    return call(request, Optional.empty());
  }

  /** Calls the use case, and lets it run these plans. */
  Outcome run(ChangeRequest request, ChangeProposal approved) {
    return call(request, Optional.of(approved));
  }

  private Outcome call(ChangeRequest request, Optional<ChangeProposal> approved) {
    log.nextCall();
    isPreview = approved.isEmpty();
    ClusterSource source = new ClusterSource(server.source().path(), reporter);
    Frontend frontend = new Frontend(reporter, this, _ -> noSecret(), this::progress);
    try {
      gate = Optional.of(new PlanGate(approved, source));
      Invocation invocation =
          new Invocation(server.context(), frontend, source, server.place(), /* yes= */ false);
      return new Outcome.Ended(request.run(invocation) == Result.DONE);
    } catch (PlanGate.NotApproved e) {
      return e.proposal().<Outcome>map(Outcome.Proposed::new).orElseGet(Outcome.Outdated::new);
    } catch (UserException | LabFailure | CloudFailure e) {
      if (unanswered.isPresent()) {
        return new Outcome.Unanswered(unanswered.get());
      }
      reporter.warn(String.valueOf(e.getMessage()));
      return new Outcome.Ended(false);
    }
  }

  @Override
  public boolean isPreview() {
    return isPreview;
  }

  private Optional<byte[]> noSecret() {
    unanswered = Optional.of("a password");
    return Optional.empty();
  }

  private ProgressListener progress(Journal journal, boolean isSilent) {
    ProgressListener opened = server.frontend().progress().open(journal, isSilent);
    console = Optional.of(opened);
    return new ChangeProgress(this, log, opened);
  }

  /** Ends the call unless the plan may run now. */
  void admit(Plan plan, Cluster cluster) {
    if (isStopped()) {
      throw new UserException("stopped before the next plan.");
    }
    gate.orElseThrow().admit(plan, cluster);
  }

  boolean isStopped() {
    return isStopRequested.getAsBoolean() || isSignalled();
  }

  /** Whether {@code cairn serve} has received Ctrl-C or another termination signal. */
  boolean isSignalled() {
    return console.filter(ProgressListener::isStopped).isPresent();
  }

  @Override
  public boolean isInteractive() {
    return true;
  }

  @Override
  public boolean isAttended() {
    return true;
  }

  /** Only the usual question after a plan is answered, and only for an approved plan. */
  @Override
  public boolean confirm(String question, String word) {
    Optional<ChangeReporter.Shown> shown = reporter.takePlan();
    if (shown.isEmpty() || !question.equals(Approval.QUESTION)) {
      unanswered = Optional.of("a further confirmation");
      throw UserException.notApproved();
    }
    admit(shown.get().plan(), shown.get().cluster());
    return true;
  }

  @Override
  public void expect(Supplier<List<Plan>> plans) {
    gate.orElseThrow().expect(plans);
  }
}
