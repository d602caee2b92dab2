package io.cairn.run;

import io.cairn.contract.step.Action;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.host.Host;
import io.cairn.host.ScriptOutcome;
import io.cairn.plan.Plan;
import io.cairn.shell.Printable;
import io.cairn.shell.Reply;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The executor of a plan: one step at a time on each node, all nodes in parallel, and no step
 * before its dependencies.
 *
 * <p>After the first unsuccessful step, and after an interruption, no new step is started; running
 * steps are waited for.
 */
public final class Runner {
  private final Map<NodeName, Host> hosts;
  private final Consumer<RunEvent> listener;
  private final Journal journal;
  private final BooleanSupplier stopped;
  private final LongSupplier nanoTime;

  /**
   * A runner over open hosts.
   *
   * @param stopped asked before each step; true ends the run cleanly
   * @param nanoTime a clock that only runs forward, in nanoseconds
   */
  public Runner(
      Map<NodeName, Host> hosts,
      Consumer<RunEvent> listener,
      Journal journal,
      BooleanSupplier stopped,
      LongSupplier nanoTime) {
    this.hosts = Map.copyOf(hosts);
    this.listener = listener;
    this.journal = journal;
    this.stopped = stopped;
    this.nanoTime = nanoTime;
  }

  /**
   * The result of a run.
   *
   * @param ended every step that was started, in the order of their ends
   * @param notStarted the steps that were not
   */
  public record Report(List<RunEvent.Ended> ended, List<Step> notStarted) {
    public Report {
      ended = List.copyOf(ended);
      notStarted = List.copyOf(notStarted);
    }

    /** The steps that did not succeed. */
    public List<RunEvent.Ended> failures() {
      return ended.stream().filter(end -> !(end.result() instanceof StepResult.Done)).toList();
    }

    /** Whether every step of the plan succeeded. */
    public boolean isComplete() {
      return notStarted.isEmpty() && failures().isEmpty();
    }
  }

  /** Runs the plan to its end, to its first failure, or until it is stopped. */
  public Report run(Plan plan) {
    BlockingQueue<RunEvent.Ended> ends = new LinkedBlockingQueue<>();
    Map<NodeName, Step> running = new LinkedHashMap<>();
    List<Step> waiting = new ArrayList<>(plan.steps());
    List<RunEvent.Ended> ended = new ArrayList<>();
    Set<String> done = new HashSet<>();
    boolean mayStart = true;
    while (true) {
      mayStart = mayStart && !stopped.getAsBoolean();
      if (mayStart) {
        startReady(plan, waiting, done, running, ends);
      }
      if (running.isEmpty()) {
        return new Report(ended, waiting);
      }
      RunEvent.Ended end = take(ends);
      running.remove(end.step().node());
      ended.add(end);
      if (end.result() instanceof StepResult.Done) {
        done.add(end.step().id());
      } else {
        mayStart = false;
      }
    }
  }

  private void startReady(
      Plan plan,
      List<Step> waiting,
      Set<String> done,
      Map<NodeName, Step> running,
      BlockingQueue<RunEvent.Ended> ends) {
    for (Step step : List.copyOf(waiting)) {
      if (!running.containsKey(step.node()) && done.containsAll(plan.after(step.id()))) {
        waiting.remove(step);
        running.put(step.node(), step);
        Optional.ofNullable(hosts.get(step.node()))
            .map(Host::threads)
            .orElseGet(() -> Thread.ofPlatform().daemon())
            .name(step.id())
            .start(() -> ends.add(run(step)));
      }
    }
  }

  private static RunEvent.Ended take(BlockingQueue<RunEvent.Ended> ends) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return ends.take();
        } catch (InterruptedException _) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private RunEvent.Ended run(Step step) {
    long start = nanoTime.getAsLong();
    StepResult result;
    try {
      tell(new RunEvent.Started(step));
      result = execute(step);
    } catch (UncheckedIOException e) {
      result = unrecorded(e);
    } catch (RuntimeException e) {
      result = new StepResult.Unknown("This is a bug in Cairn: " + e);
    }
    RunEvent.Ended end =
        new RunEvent.Ended(step, result, Duration.ofNanos(nanoTime.getAsLong() - start));
    try {
      journal.write(end, "");
    } catch (UncheckedIOException e) {
      end = new RunEvent.Ended(step, unrecorded(e), end.took());
    }
    listener.accept(end);
    return end;
  }

  /**
   * The result of a journal write failure. It stops the run, since further steps would go
   * unrecorded.
   */
  private static StepResult unrecorded(UncheckedIOException e) {
    return new StepResult.Unknown(e.getMessage() + ": " + e.getCause());
  }

  private StepResult execute(Step step) {
    String input =
        switch (step.action()) {
          case Action.Run _ -> "";
          case Action.Upload upload -> upload.secret().input();
          case Action.Carry(var from, var read, _) -> {
            ScriptOutcome fetched = host(from).run("set -eu\n" + read.toShell(), "", _ -> {});
            if (!(fetched instanceof ScriptOutcome.Ended(Reply reply)) || !reply.ok()) {
              yield "";
            }
            yield reply.out();
          }
        };
    if (step.action() instanceof Action.Carry carry && input.isEmpty()) {
      return new StepResult.Failed(
          carry.read().shown(), new Reply(1, "", "nothing could be read on " + carry.from()));
    }
    if (step.needs().contains(Condition.newConnection(step.node()))) {
      host(step.node()).renew();
    }
    ScriptOutcome outcome =
        host(step.node())
            .run(
                StepScript.of(step),
                input,
                text -> tell(new RunEvent.Progressed(step, Printable.line(text))));
    return switch (outcome) {
      case ScriptOutcome.Lost(String why, _) -> new StepResult.Unknown(Printable.text(why));
      case ScriptOutcome.Ended(Reply reply) -> StepScript.result(step, Printable.reply(reply));
    };
  }

  private Host host(NodeName node) {
    return Optional.ofNullable(hosts.get(node))
        .orElseThrow(() -> new IllegalStateException("This is a bug in Cairn: no host " + node));
  }

  private void tell(RunEvent event) {
    journal.write(event, event instanceof RunEvent.Started ? Journal.kept(event.step()) : "");
    listener.accept(event);
  }
}
