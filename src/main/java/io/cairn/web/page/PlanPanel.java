package io.cairn.web.page;

import io.cairn.contract.Context;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.plan.Planner;
import io.cairn.view.format.Json;
import io.cairn.view.plan.PlanText;
import io.cairn.view.plan.StepFold;
import io.cairn.view.status.Differences;
import io.cairn.view.terminal.Prose;
import io.cairn.view.terminal.Screen;
import java.util.List;

/**
 * The steps that {@code cairn apply} would run.
 *
 * @param commands as from {@code cairn plan --commands}; empty for no steps, or too many
 */
record PlanPanel(boolean isRefused, List<Row> steps, String commands) {
  /** The commands of a larger plan are megabytes, which each survey would render again. */
  static final int MOST_STEPS = 1000;

  static final Screen SCREEN = Screen.plain(120);

  /** The same step on several nodes. */
  record Row(
      String sign,
      String mark,
      boolean isDisruptive,
      boolean isDestructive,
      String layer,
      String nodes,
      String intent,
      String why,
      String diff) {
    static Row of(StepFold fold) {
      Step step = fold.first();
      return new Row(
          step.mark().sign(),
          Json.word(step.mark()),
          step.effect() == Effect.DISRUPTIVE,
          step.effect() == Effect.DESTRUCTIVE,
          step.subject() instanceof Subject.OfLayer(var layer) ? layer.text() : "",
          fold.nodes(),
          Prose.clause(step.intent()),
          fold.why(),
          String.join("\n", step.diff()));
    }
  }

  static PlanPanel of(Differences differences, Context context) {
    List<Step> steps = differences.steps();
    return new PlanPanel(
        differences.known() == Differences.Knowledge.REFUSED,
        StepFold.of(steps.stream()).stream().map(Row::of).toList(),
        steps.isEmpty() || steps.size() > MOST_STEPS
            ? ""
            : PlanText.withCommands(Planner.plan(context), context.cluster(), SCREEN));
  }
}
