package io.cairn.web.page;

import io.cairn.app.change.ChangeProposal;
import io.cairn.app.change.ChangeState;
import io.cairn.app.change.ChangeState.Line;
import io.cairn.app.change.ChangeState.Phase;
import io.cairn.contract.Health;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.view.plan.PlanText;
import io.cairn.view.plan.Progress;
import io.cairn.view.plan.StepFold;
import io.cairn.view.terminal.Prose;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The change in progress, or its result.
 *
 * @param since the start of its phase, in milliseconds since the epoch
 * @param cancel the label of the button that stops, discards or closes; empty without one
 * @param progress one, while a plan runs
 * @param proposal one, if there are plans to show
 */
record ChangePanel(
    String id,
    String command,
    Badge phase,
    long since,
    boolean isActive,
    boolean mayApprove,
    String cancel,
    String activity,
    List<Bar> progress,
    List<Entry> log,
    List<Plans> proposal) {

  /** The progress of a plan, with its running steps. */
  record Bar(int ended, int total, List<String> running) {}

  /**
   * A line of the log.
   *
   * @param result one, for a step
   */
  record Entry(String text, boolean isWarning, boolean isPreformatted, List<Badge> result) {}

  /** The plans to approve; {@code commands} is empty if there are too many. */
  record Plans(List<PlanPanel.Row> steps, boolean isDisruptive, String commands) {}

  static ChangePanel of(ChangeState state, boolean mayChange) {
    return new ChangePanel(
        state.id(),
        state.request().command(),
        badge(state.phase()),
        state.since().toEpochMilli(),
        !state.phase().isEnded(),
        mayChange && state.phase() == Phase.WAITING,
        mayChange ? cancel(state.phase()) : "",
        state.activity(),
        state.progress().map(ChangePanel::bar).stream().toList(),
        state.log().stream().map(ChangePanel::entry).toList(),
        state.proposal().map(ChangePanel::plans).stream().toList());
  }

  private static Badge badge(Phase phase) {
    return switch (phase) {
      case PLANNING -> Badge.of(Health.BUSY, "planning");
      case WAITING -> Badge.of(Health.UNKNOWN, "waiting for approval");
      case RUNNING -> Badge.of(Health.BUSY, "running");
      case STOPPING -> Badge.of(Health.BUSY, "stopping after the running steps");
      case DONE -> Badge.of(Health.OK, "done");
      case FAILED -> Badge.of(Health.FAILED, "failed");
      case STOPPED -> Badge.of(Health.DEGRADED, "stopped");
      case REFUSED -> Badge.of(Health.DEGRADED, "needs the command line");
    };
  }

  private static String cancel(Phase phase) {
    return switch (phase) {
      case PLANNING, RUNNING -> "Stop";
      case WAITING -> "Discard";
      case STOPPING -> "";
      case DONE, FAILED, STOPPED, REFUSED -> "Close";
    };
  }

  private static Bar bar(Progress progress) {
    return new Bar(
        progress.ended(),
        progress.total(),
        progress.running().values().stream()
            .map(running -> about(running.step()) + running.said().map(": "::concat).orElse(""))
            .toList());
  }

  private static Entry entry(Line line) {
    return switch (line) {
      case Line.Message(var text) -> new Entry(text, false, false, List.of());
      case Line.Warning(var text) -> new Entry(text, true, false, List.of());
      case Line.Preformatted(var text) -> new Entry(text, false, true, List.of());
      case Line.StepEnded(var step, var isDone, var took) ->
          new Entry(
              about(step),
              false,
              false,
              List.of(
                  isDone
                      ? Badge.of(Health.OK, Prose.span(took))
                      : Badge.of(Health.FAILED, "failed")));
    };
  }

  private static String about(Step step) {
    return step.node() + " " + step.subject().word() + ": " + Prose.clause(step.intent());
  }

  private static Plans plans(ChangeProposal proposal) {
    List<Step> steps = proposal.plans().stream().flatMap(plan -> plan.steps().stream()).toList();
    return new Plans(
        proposal.plans().stream()
            .flatMap(plan -> StepFold.of(plan.steps().stream()).stream())
            .map(PlanPanel.Row::of)
            .toList(),
        steps.stream().anyMatch(step -> step.effect() == Effect.DISRUPTIVE),
        steps.size() > PlanPanel.MOST_STEPS
            ? ""
            : proposal.plans().stream()
                .map(plan -> PlanText.withCommands(plan, proposal.cluster(), PlanPanel.SCREEN))
                .collect(Collectors.joining("\n")));
  }
}
