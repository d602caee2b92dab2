package io.cairn.app.change;

import io.cairn.app.change.ChangeState.Line;
import io.cairn.app.port.Reporter;
import io.cairn.cluster.yaml.Problem;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import io.cairn.run.Runner;
import io.cairn.shell.Printable;
import io.cairn.view.FindingText;
import io.cairn.view.plan.FailureText;
import io.cairn.view.plan.PlanText;
import io.cairn.view.status.Status;
import io.cairn.view.status.Verdict;
import io.cairn.view.terminal.Screen;
import java.util.List;
import java.util.Optional;

/**
 * Writes a use case's reports to the log of its change. Results and failures also go to the output
 * of {@code cairn serve}, which outlasts the page.
 */
final class ChangeReporter implements Reporter {
  private static final Screen SCREEN = Screen.plain(120);

  private final ChangeLog log;
  private final Reporter console;
  private Optional<Shown> shown = Optional.empty();

  /** A plan that was reported last. If a question follows, the plan is its subject. */
  record Shown(Plan plan, Cluster cluster) {}

  ChangeReporter(ChangeLog log, Reporter console) {
    this.log = log;
    this.console = console;
  }

  /** The plan that was reported last, which then stays out of the log. */
  synchronized Optional<Shown> takePlan() {
    Optional<Shown> taken = shown;
    shown = Optional.empty();
    return taken;
  }

  private void add(Line line) {
    takePlan()
        .map(it -> PlanText.of(it.plan(), it.cluster(), SCREEN))
        .ifPresent(text -> log.add(new Line.Preformatted(text)));
    log.add(line);
  }

  private void preformatted(String text) {
    if (!text.isBlank()) {
      add(new Line.Preformatted(Printable.text(text).stripTrailing()));
    }
  }

  @Override
  public void say(String line) {
    add(new Line.Message(Printable.text(line).strip()));
    console.progress(line);
  }

  @Override
  public void progress(String line) {
    say(line);
  }

  @Override
  public void warn(String line) {
    add(new Line.Warning(Printable.text(line).strip()));
    console.warn(line);
  }

  @Override
  public void problems(List<Problem> problems) {
    problems.forEach(problem -> preformatted(problem.render()));
  }

  @Override
  public void findings(List<Finding> findings) {
    preformatted(FindingText.of(findings, SCREEN));
  }

  @Override
  public synchronized void plan(Plan plan, Cluster cluster) {
    shown = Optional.of(new Shown(plan, cluster));
  }

  @Override
  public void plan(Planner.Result planned, Cluster cluster) {
    plan(planned.plan(), cluster);
  }

  @Override
  public void failure(Runner.Report report) {
    preformatted(FailureText.of(report, SCREEN));
    console.failure(report);
  }

  @Override
  public void status(Status status) {
    say(Verdict.of(status).text());
  }
}
