package io.cairn.cli.terminal;

import io.cairn.app.port.Pausable;
import io.cairn.contract.step.Action;
import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.run.RunEvent;
import io.cairn.run.StepResult;
import io.cairn.shell.Reply;
import io.cairn.view.plan.Progress;
import io.cairn.view.plan.ProgressText;
import io.cairn.view.terminal.Screen;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Progress on standard error: on a terminal, a live area that is redrawn every second below the
 * permanent lines; elsewhere, lines alone.
 */
final class ProgressDisplay implements AutoCloseable, Pausable {
  private final Screen screen;
  private final boolean verbose;
  private final boolean redraws;
  private final Map<NodeName, String> previews = new TreeMap<>();
  private Optional<Ticker> ticker = Optional.empty();
  private Progress progress = Progress.of(Plan.EMPTY);
  private String asked = "";
  private long begun = System.nanoTime();
  private String live = "";
  private Optional<StringBuilder> kept = Optional.empty();

  private ProgressDisplay(Screen screen, boolean verbose, boolean redraws) {
    this.screen = screen;
    this.verbose = verbose;
    this.redraws = redraws;
    if (redraws) {
      ticker = Optional.of(new Ticker(this::tick));
    }
  }

  /** A display that suits standard error, whether it is a terminal or not. */
  static ProgressDisplay of(boolean verbose) {
    return new ProgressDisplay(
        Terminal.screen(), verbose, Terminal.isScreen(Terminal.Output.ERROR));
  }

  /** A display without a live area or verbose output. */
  static ProgressDisplay silent() {
    return new ProgressDisplay(Terminal.screen(), false, false);
  }

  private synchronized void tick() {
    if (!live.isEmpty() || !asked.isEmpty()) {
      draw("");
    }
  }

  /** Shows in the live area that a survey of these nodes is running. */
  synchronized void asks(String what) {
    asked = what;
    previews.clear();
    begun = System.nanoTime();
    draw("");
  }

  synchronized void previews(NodeName node, String line) {
    previews.put(node, line);
    draw("");
  }

  synchronized void answered() {
    asked = "";
    draw("");
  }

  synchronized void begin(Plan plan) {
    progress = Progress.of(plan);
    begun = System.nanoTime();
  }

  synchronized void show(RunEvent event) {
    boolean isNews = progress.isNews(event);
    progress = progress.after(event, elapsed());
    draw(isNews ? lines(event) : "");
  }

  /** Prints a permanent line. */
  synchronized void say(String line) {
    draw(line + "\n");
  }

  /** The steps that run, in a few words. */
  synchronized String running() {
    return ProgressText.running(progress, elapsed());
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  /** Erases the live area, and buffers further lines until the display resumes. */
  @Override
  public synchronized void pause() {
    System.err.print(redraws ? ProgressText.erase(live) : "");
    System.err.flush();
    live = "";
    kept = Optional.of(new StringBuilder());
  }

  @Override
  public synchronized void resume() {
    String lines = kept.map(StringBuilder::toString).orElse("");
    kept = Optional.empty();
    draw(lines);
  }

  private void draw(String lines) {
    if (kept.isPresent()) {
      kept.get().append(lines);
      return;
    }
    StringBuilder text = new StringBuilder();
    if (redraws) {
      text.append(ProgressText.erase(live));
      live = liveArea();
    }
    System.err.print(text.append(lines).append(redraws ? live : ""));
    System.err.flush();
  }

  private String liveArea() {
    if (!asked.isEmpty()) {
      return ProgressText.previews(previews, screen)
          + ProgressText.asking(asked, elapsed(), screen);
    }
    return progress.running().isEmpty() ? "" : ProgressText.panel(progress, elapsed(), screen);
  }

  private String lines(RunEvent event) {
    StringBuilder text = new StringBuilder();
    if (event instanceof RunEvent.Ended end && redraws) {
      text.append(ProgressText.ended(end, progress, screen));
    } else if (!redraws) {
      text.append(ProgressText.line(event, progress, screen));
    }
    if (event instanceof RunEvent.Ended(_, StepResult.Done done, _)) {
      done.warnings().forEach(warning -> text.append("warning: ").append(warning).append('\n'));
    }
    if (verbose && event instanceof RunEvent.Started(var step)) {
      text.append(ProgressText.commands(step));
    }
    if (verbose && event instanceof RunEvent.Ended(Step step, StepResult.Done(Reply reply), _)) {
      // a step that transfers a secret could print it
      text.append(step.action() instanceof Action.Run ? ProgressText.output(step, reply) : "");
    }
    return text.toString();
  }

  /** Erases the live area, and stops redrawing. */
  @Override
  public synchronized void close() {
    ticker.ifPresent(Ticker::close);
    asked = "";
    progress = Progress.of(Plan.EMPTY);
    resume();
  }
}
