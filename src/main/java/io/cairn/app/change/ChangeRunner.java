package io.cairn.app.change;

import io.cairn.app.change.ChangeState.Phase;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Runs one change at a time, on a thread that no request owns. A call that does not fit the state
 * of the change throws {@link UserException}.
 */
public final class ChangeRunner implements AutoCloseable {
  private final Invocation server;
  private final Runnable endServer;
  private final Consumer<RuntimeException> bugs;
  private final ExecutorService worker = Executors.newSingleThreadExecutor();
  private Optional<Change> current = Optional.empty();
  private boolean isClosed;

  /**
   * A runner for the cluster of that {@code cairn serve}.
   *
   * @param endServer called once a change that a termination signal has stopped has ended
   */
  public ChangeRunner(Invocation server, Runnable endServer, Consumer<RuntimeException> bugs) {
    this.server = server;
    this.endServer = endServer;
    this.bugs = bugs;
  }

  /** The change in progress, or else the last one until it is dismissed. */
  public synchronized Optional<ChangeState> state() {
    return current.map(Change::state);
  }

  /** Starts to plan a change. */
  public synchronized void plan(ChangeRequest request) {
    requireOpen();
    Optional<ChangeState> other = state().filter(state -> !state.phase().isEnded());
    if (other.isPresent()) {
      throw new UserException("Another change is in progress: " + other.get().request().command());
    }
    Change change = new Change(server, request);
    current = Optional.of(change);
    start(change, change::plan);
  }

  /** Starts to run the plans that the state with this id proposes. */
  public synchronized void approve(String id) {
    requireOpen();
    if (stateWith(id).phase() != Phase.WAITING) {
      throw new UserException("There is no plan to approve.");
    }
    Change change = current.orElseThrow();
    ChangeProposal approved = change.approve();
    start(change, () -> change.run(approved));
  }

  /** Stops the change, discards its plan, or dismisses its result, as that state allows. */
  public synchronized void cancel(String id) {
    Phase phase = stateWith(id).phase();
    Change change = current.orElseThrow();
    if (phase.isEnded() || (phase == Phase.WAITING && !change.hasRun())) {
      current = Optional.empty();
    } else {
      change.stop();
    }
  }

  private ChangeState stateWith(String id) {
    return state()
        .filter(state -> state.id().equals(id))
        .orElseThrow(
            () -> new UserException("The page was out of date, so the request had no effect."));
  }

  private void requireOpen() {
    if (isClosed || current.filter(Change::isSignalled).isPresent()) {
      throw new UserException("The server is shutting down.");
    }
  }

  private void start(Change change, Runnable work) {
    worker.execute(
        () -> {
          try {
            work.run();
          } catch (RuntimeException e) {
            bugs.accept(e);
            change.abort();
          }
          if (change.isSignalled()) {
            endServer.run();
          }
        });
  }

  /** Stops the change in progress, and waits for its end. */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      current.ifPresent(Change::stop);
    }
    // after an interrupt, ExecutorService.close would interrupt the worker too
    boolean wasInterrupted = Thread.interrupted();
    worker.close();
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
