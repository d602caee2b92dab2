package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Approval;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.MemoryShortage;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.AdminState;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.address.AddressMove;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.LayerControl;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** {@code cairn stop}, {@code start}, {@code restart}, {@code pause} and {@code resume}. */
public record ControlLayer(Invocation invocation, String name, boolean isDryRun) {
  public Result stop() {
    return open("stop", this::stop);
  }

  private Result stop(Session session, LayerControl control) {
    requireNoOmittedLayer(control);
    Plan mark = control.markStopped(Invocation.user());
    Plan whole = mark.then(control.stop());
    if (isDryRun) {
      return show(session, whole);
    }
    approve(session, whole);
    if (!session.run(mark)) {
      return Result.FAILED;
    }
    // a plan may stop a paused layer only once a survey has shown the end of the pause
    LayerControl now = new LayerControl(session.survey(), control.layer());
    return finish(
        session,
        now,
        now.stop(),
        "%1$s is stopped, and stays so until: cairn start %1$s".formatted(name));
  }

  public Result start() {
    return open(
        "start",
        (session, control) -> {
          requireNot(AdminState.Kind.PAUSED, control);
          requireLowerLayersUnmarked(control);
          requireMemory(control);
          return run(session, control, control.start(), started(control));
        });
  }

  public Result restart() {
    return open(
        "restart",
        (session, control) -> {
          control.layers().forEach(each -> requireUnmarked(each, control.context()));
          requireNoOmittedLayer(control);
          if (control.activeNodes().isEmpty()) {
            throw UserException.refused(
                "the storage of " + name + " is active on no node that answers.",
                "See 'cairn status'.");
          }
          return run(session, control, control.restart(), name + " was restarted.");
        });
  }

  public Result pause() {
    return open(
        "pause",
        (session, control) ->
            run(
                session,
                control,
                control.pause(Invocation.user()),
                "%1$s is paused: it is not monitored, and does not fail over. Afterwards: cairn resume %1$s"
                    .formatted(name)));
  }

  public Result resume() {
    return open("resume", this::resume);
  }

  private Result resume(Session session, LayerControl control) {
    requireNot(AdminState.Kind.STOPPED, control);
    requireLowerLayersUnmarked(control);
    if (control.resume().isEmpty()) {
      session.say(name + " is not paused; nothing was done.");
      return warnOfUnreachableNodes(session, control);
    }
    Plan start = control.startPaused(Invocation.user());
    if (isDryRun) {
      return show(session, start.then(control.resume()));
    }
    session.expect(() -> List.of(control.resume()));
    if (!start.isEmpty() && !session.run(start)) {
      session
          .reporter()
          .warn(
              name + " does not start, and stays paused. To give up the work: cairn stop " + name);
      return Result.FAILED;
    }
    LayerControl now = new LayerControl(session.survey(), control.layer());
    Optional<Finding> obstacle = now.standbyObstacle();
    if (obstacle.isPresent()) {
      session.reporter().findings(List.of(obstacle.get()));
      throw new UserException(name + " stays paused, because its standby could not take over.");
    }
    return run(session, now, now.resume(), started(now));
  }

  private void requireMemory(LayerControl control) {
    for (NodeName node : control.activeNodes()) {
      Optional<MemoryShortage> shortage =
          new MemoryBudget(node, control.context()).startObstacle(control.layer());
      if (shortage.isPresent()) {
        throw UserException.refused(
            "starting %s needs %s.".formatted(name, shortage.get().demand()),
            "Move or stop another guest first.");
      }
    }
  }

  private String started(LayerControl control) {
    return control.activeNodes().isEmpty()
        ? name + " may start again, but cannot run on any node now: see 'cairn status'."
        : "%s runs on %s.".formatted(name, names(control.activeNodes()));
  }

  private Result open(String verb, BiFunction<Session, LayerControl, Result> command) {
    try (Session session = invocation.open("cairn " + verb + " " + name, isDryRun)) {
      Layer layer = session.layer(name);
      requireSupported(layer, session.cluster());
      LayerControl control = new LayerControl(session.survey(), layer);
      requireReadyNodes(control);
      return command.apply(session, control);
    }
  }

  private Result run(Session session, LayerControl control, Plan plan, String success) {
    if (isDryRun) {
      return show(session, plan);
    }
    approve(session, plan);
    return finish(session, control, plan, success);
  }

  private static Result show(Session session, Plan plan) {
    session.show(plan);
    return Result.ofPending(plan);
  }

  private void approve(Session session, Plan plan) {
    session.require(
        Approval.ofInterruption(
            plan, invocation.yes(), invocation.frontend().approver().isAttended()),
        plan);
  }

  private static Result finish(Session session, LayerControl control, Plan plan, String success) {
    if (!plan.isEmpty() && !session.run(plan)) {
      return Result.FAILED;
    }
    session.say(success);
    return warnOfUnreachableNodes(session, control);
  }

  private static Result warnOfUnreachableNodes(Session session, LayerControl control) {
    if (control.unreachableNodes().isEmpty()) {
      return Result.DONE;
    }
    session
        .reporter()
        .warn(
            "nothing was changed on %s, which did not answer. Repeat the command when all nodes are up."
                .formatted(names(control.unreachableNodes())));
    return Result.ATTENTION;
  }

  private static void requireSupported(Layer layer, Cluster cluster) {
    if (!LayerControl.supports(layer)) {
      List<?> others =
          cluster.upFrom(layer).stream().filter(LayerControl::supports).map(Layer::name).toList();
      throw UserException.refused(
          layer.name() + " is not a service, container or VM.",
          others.isEmpty() ? "None is over it either." : "These are over it: " + names(others));
    }
    for (Layer upper : cluster.upFrom(layer)) {
      if (AddressMove.isMovable(upper, cluster)) {
        throw UserException.refused(
            "keepalived, not Cairn, follows the state of %s, and moves %s."
                .formatted(layer.name(), upper.name()),
            "Use systemctl on one node at a time.");
      }
    }
  }

  private static void requireReadyNodes(LayerControl control) {
    Context context = control.context();
    List<NodeName> nodes = context.cluster().nodesOf(control.layer());
    if (control.unreachableNodes().equals(nodes)) {
      throw UserException.refused(
          "no node of " + control.layer().name() + " answers.", "See 'cairn status'.");
    }
    if (context.pendingHandOver().isPresent()
        || nodes.stream().anyMatch(node -> PacemakerOperations.hasOutdatedScripts(node, context))) {
      throw UserException.refused(
          "the cluster manager does not have the resource agents of this version of Cairn.",
          "Run 'cairn apply' first.");
    }
  }

  private static void requireNoOmittedLayer(LayerControl control) {
    Optional<String> why = OmittedLayers.obstacle(control.layers(), control.context());
    if (why.isPresent()) {
      throw UserException.refused(why.get(), OmittedLayers.CORRECTION);
    }
  }

  private static void requireLowerLayersUnmarked(LayerControl control) {
    control.context().cluster().downFrom(control.layer()).stream()
        .filter(lower -> !lower.equals(control.layer()))
        .forEach(lower -> requireUnmarked(lower, control.context()));
  }

  private static void requireNot(AdminState.Kind kind, LayerControl control) {
    AdminStates states = new AdminStates(control.context());
    control.layers().stream()
        .filter(each -> states.of(each).filter(state -> state.kind() == kind).isPresent())
        .forEach(each -> requireUnmarked(each, control.context()));
  }

  /** Ends the command if the layer is stopped or paused. */
  static void requireUnmarked(Layer layer, Context context) {
    Optional<AdminState> state = new AdminStates(context).of(layer);
    if (state.isPresent()) {
      throw UserException.refused(
          "%s is %s %s.".formatted(layer.name(), state.get().kind().word(), state.get().origin()),
          "To end that: " + state.get().kind().undo(layer.name()));
    }
  }

  private static String names(List<?> all) {
    return all.stream().map(Object::toString).collect(Collectors.joining(", "));
  }
}
