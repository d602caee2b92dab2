package io.cairn.app.change;

import io.cairn.app.change.ChangeCall.Outcome;
import io.cairn.app.change.ChangeState.Line;
import io.cairn.app.change.ChangeState.Phase;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.run.FileJournal;
import io.cairn.shell.Shell;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * One change, from its request to its result.
 *
 * <pre>
 * PLANNING → WAITING → RUNNING → DONE, FAILED or STOPPED
 *     ↓         ↑_________↓ the plan differs
 *  REFUSED
 * </pre>
 */
final class Change {
  /** The journal's entry has this in place of a node. */
  private static final String ORIGIN = "web page";

  private final Invocation server;
  private final ChangeRequest request;
  private final ChangeLog log = new ChangeLog();
  private String id = UUID.randomUUID().toString();
  private Phase phase = Phase.PLANNING;
  private Instant since = Instant.now();
  private Optional<ChangeProposal> proposal = Optional.empty();
  private volatile boolean isStopRequested;
  private volatile boolean isSignalled;

  Change(Invocation server, ChangeRequest request) {
    this.server = server;
    this.request = request;
  }

  synchronized ChangeState state() {
    return new ChangeState(
        id, request, phase, since, proposal, log.lines(), log.activity(), log.progress());
  }

  /** Whether a termination signal has stopped the change; {@code cairn serve} must then end. */
  boolean isSignalled() {
    return isSignalled;
  }

  boolean hasRun() {
    return log.hasRun();
  }

  private synchronized void enter(Phase next, Optional<ChangeProposal> plans) {
    id = UUID.randomUUID().toString();
    phase = next;
    since = Instant.now();
    proposal = plans;
  }

  /** Plans the change; this takes as long as a survey. */
  void plan() {
    ChangeCall call = new ChangeCall(server, log, () -> isStopRequested);
    conclude(call.plan(request));
  }

  /** Leaves the phase {@code WAITING}, and returns the plans for {@link #run}. */
  synchronized ChangeProposal approve() {
    ChangeProposal approved = proposal.orElseThrow();
    enter(Phase.RUNNING, Optional.empty());
    return approved;
  }

  /** Runs the approved plans, between two entries of the journal. */
  void run(ChangeProposal approved) {
    Outcome outcome;
    try {
      outcome = journalled(approved);
    } catch (UserException | UncheckedIOException e) {
      log.add(new Line.Warning(String.valueOf(e.getMessage())));
      outcome = new Outcome.Ended(false);
    }
    if (outcome instanceof Outcome.Proposed) {
      log.add(new Line.Warning("The plan has changed, and has not run. This is the new plan."));
    }
    conclude(outcome);
  }

  private Outcome journalled(ChangeProposal approved) {
    FileJournal journal = server.source().journal();
    long start = System.nanoTime();
    journal.began(ORIGIN, request.command(), command());
    server.reporter().progress("Approved on the web page: " + request.command());
    ChangeCall call = new ChangeCall(server, log, () -> isStopRequested);
    Outcome outcome;
    try {
      outcome = call.run(request, approved);
    } finally {
      isSignalled = call.isSignalled();
    }
    journal.ended(
        ORIGIN, request.command(), Duration.ofNanos(System.nanoTime() - start), failure(outcome));
    return outcome;
  }

  private Optional<String> failure(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Ended(var isDone) when isDone -> Optional.empty();
      case Outcome.Ended _ -> Optional.of(isStopped() ? "stopped" : "not completed");
      case Outcome.Proposed _ -> Optional.of("the plan has changed, and has not run");
      case Outcome.Outdated _ -> Optional.of("further steps need approval");
      case Outcome.Unanswered(var need) -> Optional.of("needs " + need);
    };
  }

  private boolean isStopped() {
    return isStopRequested || isSignalled;
  }

  private void conclude(Outcome outcome) {
    switch (outcome) {
      case Outcome.Ended(var isDone) -> enter(isDone ? Phase.DONE : incomplete(), Optional.empty());
      case Outcome.Proposed(var plans) -> propose(plans);
      case Outcome.Outdated() -> {
        log.add(new Line.Warning("Further steps are needed that were not in the approved plan."));
        plan();
      }
      case Outcome.Unanswered(var need) -> refuse("This change needs " + need, Optional.empty());
    }
  }

  private Phase incomplete() {
    return isStopped() && !log.hasFailedStep() ? Phase.STOPPED : Phase.FAILED;
  }

  private synchronized void propose(ChangeProposal plans) {
    if (isStopped()) {
      enter(Phase.STOPPED, Optional.empty());
    } else if (plans.isDestructive()) {
      refuse("This plan has steps that format, overwrite or delete storage", Optional.of(plans));
    } else {
      enter(Phase.WAITING, Optional.of(plans));
    }
  }

  private void refuse(String why, Optional<ChangeProposal> plans) {
    log.add(new Line.Warning(why + ", so it cannot run from this page. Run it in a terminal:"));
    log.add(new Line.Preformatted(command()));
    enter(Phase.REFUSED, plans);
  }

  private String command() {
    return request.command()
        + " -f "
        + Shell.quote(server.source().path().toAbsolutePath().toString())
        + (server.isLab() ? " --lab" : "");
  }

  /** Does what Ctrl-C does to the command: the running steps finish, and a move is rolled back. */
  synchronized void stop() {
    isStopRequested = true;
    if (phase == Phase.WAITING) {
      log.add(new Line.Warning("The further steps were not approved, and have not run."));
      enter(Phase.STOPPED, Optional.empty());
    } else if (phase == Phase.PLANNING || phase == Phase.RUNNING) {
      enter(Phase.STOPPING, Optional.empty());
    }
  }

  /** Ends the change after an exception that nothing expected. */
  void abort() {
    log.add(
        new Line.Warning(
            "This is a bug in Cairn; the output of 'cairn serve' has the details. See 'cairn status'."));
    enter(Phase.FAILED, Optional.empty());
  }
}
