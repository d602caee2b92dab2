package io.cairn.app.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.cairn.app.ScriptedOperator;
import io.cairn.app.change.ChangeState.Phase;
import io.cairn.app.file.ClusterSource;
import io.cairn.app.port.Frontend;
import io.cairn.app.port.ProgressListener;
import io.cairn.app.session.AppContext;
import io.cairn.app.session.Invocation;
import io.cairn.plan.Plan;
import io.cairn.run.Journal;
import io.cairn.run.RunEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** A {@link ChangeRunner} with the terminal of its server, where a test holds steps and signals. */
public final class ServeConsole implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  final List<String> started = new CopyOnWriteArrayList<>();
  final CompletableFuture<Boolean> serverEnded = new CompletableFuture<>();
  private final List<RuntimeException> bugs = new CopyOnWriteArrayList<>();
  private final ChangeRunner runner;
  private volatile Hold hold = new Hold("");
  private volatile boolean isSignalled;

  /** A step that does not start until it is released. */
  public record Hold(
      String step, CompletableFuture<Boolean> reached, CompletableFuture<Boolean> released) {
    Hold(String step) {
      this(step, new CompletableFuture<>(), new CompletableFuture<>());
    }

    public void release() {
      released.complete(true);
    }
  }

  public ServeConsole(AppContext context, Path file) {
    ScriptedOperator operator = new ScriptedOperator();
    Frontend terminal =
        new Frontend(
            operator, operator, _ -> Optional.empty(), (journal, _) -> new Listener(journal));
    runner =
        new ChangeRunner(
            new Invocation(
                context,
                terminal,
                new ClusterSource(file, operator),
                AppContext.Place.SERVERS,
                /* yes= */ false),
            () -> serverEnded.complete(true),
            bugs::add);
  }

  public ChangeRunner runner() {
    return runner;
  }

  public Hold hold(String step) {
    hold = new Hold(step);
    return hold;
  }

  void pressCtrlC() {
    isSignalled = true;
  }

  ChangeState plan(ChangeRequest request) {
    runner.plan(request);
    return await();
  }

  ChangeState approve(ChangeState state) {
    runner.approve(state.id());
    return await();
  }

  /** The state in which the change waits for approval, or has ended. */
  public ChangeState await() {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (true) {
      ChangeState state = runner.state().orElseThrow();
      if (!Set.of(Phase.PLANNING, Phase.RUNNING, Phase.STOPPING).contains(state.phase())) {
        return state;
      }
      assertThat(end - System.nanoTime()).as("%s", state).isPositive();
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  @Override
  public void close() {
    hold.release();
    runner.close();
    assertThat(bugs).isEmpty();
  }

  private final class Listener implements ProgressListener {
    private final Journal journal;

    Listener(Journal journal) {
      this.journal = journal;
    }

    @Override
    public Journal journal() {
      return journal;
    }

    @Override
    public void saw(RunEvent event) {
      if (event instanceof RunEvent.Started(var step)) {
        started.add(step.id());
        Hold now = hold;
        if (step.id().equals(now.step())) {
          now.reached().complete(true);
          now.released().join();
        }
      }
    }

    @Override
    public boolean isStopped() {
      return isSignalled;
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    @Override
    public void onInterruption(Runnable action) {}

    @Override
    public void close() {}
  }
}
