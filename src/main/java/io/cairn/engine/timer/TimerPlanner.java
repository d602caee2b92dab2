package io.cairn.engine.timer;

import io.cairn.contract.Context;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Application;
import io.cairn.graph.Timer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The planner for one timer on one node. */
record TimerPlanner(Timer layer, NodeName node, Context context) {
  /**
   * The steps to the declared state.
   *
   * @param obsolete the timers that the plan removes; one may have the same unit
   */
  List<Step> steps(NodeFacts facts, List<LayerName> obsolete) {
    TimerFiles files = new TimerFiles(layer, context.cluster());
    TimerFacts seen = TimerFacts.of(layer, facts);
    boolean isInstalled =
        files.all().stream().allMatch(file -> file.isIn(facts))
            && seen.links().equals(files.links());
    List<Step> steps = new ArrayList<>();
    if (!isInstalled) {
      steps.add(
          install(files, facts)
              .needs(obsolete.stream().map(old -> Condition.gone(old, node)).toList())
              .build());
    }
    if (isWanted() && !(isInstalled && seen.isActive())) {
      steps.add(start());
    }
    return steps;
  }

  boolean isWanted() {
    return context.activeOn(layer).contains(node)
        && context.cluster().downFrom(layer).stream()
            .allMatch(each -> context.mayStart(each, node));
  }

  /**
   * A timer that stayed active would apply a new schedule to the time since its last run, and could
   * elapse at once (systemd, timer.c, timer_enter_waiting). Its stop leaves a running job alone.
   */
  private Step.Builder install(TimerFiles files, NodeFacts facts) {
    boolean exists = LayerScripts.TIMER.on(facts).contains(layer.name());
    boolean hasOtherUnit = exists && facts.file(files.timer().path()).isMissing();
    return Step.layer(layer.name(), "install", node)
        .says(
            "Make " + layer.unit() + " follow its layers",
            exists ? "not as declared" : "the timer is not set up")
        .mark(exists ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
        .guard(canRun())
        .runs(hasOtherUnit ? List.of(removal(layer.name())) : List.of())
        .runs(
            Command.script(
                """
                ! systemctl --quiet is-active -- %1$s || systemctl stop -- %1$s
                rm --force -- %2$s"""
                    .formatted(Shell.quote(layer.unit()), files.anyLink())))
        .runs(files.all().stream().map(Command::put).toList())
        .runs(
            Command.script(
                Script.resource(TimerPlanner.class, "link.sh")
                    .withoutFinalNewline()
                    .with("timer", layer.unit())
                    .withShell("links", Shell.join(files.links()))
                    .text()))
        .needs(NodeCondition.PACKAGES.on(node))
        .needs(lowerReady())
        .provides(Condition.ready(layer.name(), node));
  }

  private Guard canRun() {
    return switch (layer.job()) {
      case Timer.Run(_, var user) ->
          Guard.that("the user " + user + " exists", "id -- " + Shell.quote(user));
      case Timer.Packaged(var unit) ->
          Guard.that(
              unit + " is installed, and starts " + layer.jobUnit(),
              "systemctl show --property=Triggers --value -- %s | grep -x -F -- %s"
                  .formatted(Shell.quote(unit), Shell.quote(layer.jobUnit())));
    };
  }

  /** The packages and files of any service below may bring the user or the unit. */
  private List<Condition> lowerReady() {
    return Stream.concat(
            context.belowReady(layer, node).stream(),
            context.cluster().downFrom(layer).stream()
                .filter(Application.class::isInstance)
                .flatMap(
                    each ->
                        Stream.of(
                            Condition.ready(each.name(), node),
                            LayerCondition.INSTALLED.of(each.name(), node))))
        .toList();
  }

  /** The start after a move or a restore, which a timer must not fail. */
  Step resume() {
    return starting()
        .runs(
            Command.script(
                "systemctl --job-mode=fail start -- " + Shell.quote(layer.unit()) + " || true"))
        .build();
  }

  /** A restore in place leaves the file system mounted, so systemd would not stop the job. */
  Step stop() {
    return Step.layer(layer.name(), "stop", node)
        .says("Stop " + layer.unit() + " and its job", "the layers below are about to change")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.script(
                "systemctl stop -- "
                    + Shell.join(List.of(layer.unit(), layer.jobUnit()))
                    + " || [ $? = 5 ]"))
        .needs(
            context.cluster().lowerLayers(layer).stream()
                .map(lower -> Condition.held(lower.name(), node))
                .toList())
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  private Step start() {
    return starting()
        .runs(Command.exec("systemctl", "--job-mode=fail", "start", "--", layer.unit()))
        .check(
            Guard.that(
                layer.unit() + " is active",
                "systemctl is-active --quiet -- " + Shell.quote(layer.unit())))
        .build();
  }

  private Step.Builder starting() {
    return Step.layer(layer.name(), "start", node)
        .says("Start " + layer.unit(), "its layers are active on this node")
        .needs(lowerReady())
        .needs(Condition.ready(layer.name(), node))
        .needs(
            context.cluster().lowerLayers(layer).stream()
                .map(lower -> Condition.active(lower.name(), node))
                .toList())
        .provides(Condition.active(layer.name(), node));
  }

  /** The script on the node knows the units, also when the file no longer does. */
  static Command removal(LayerName timer) {
    return Command.script(
        "[ ! -e %1$s ] || sh %1$s remove".formatted(LayerScripts.TIMER.path(timer)));
  }
}
