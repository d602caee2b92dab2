package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.timeout.TimedStop;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;

/**
 * The steps that start, stop and change an existing container on one node.
 *
 * @param contentsFollow whether the steps of {@link ContentPlanner} follow a start; the {@code
 *     ready} check may pass only after them
 */
record ContainerLifecycle(Lxc layer, NodeName node, Context context, boolean contentsFollow) {
  ContainerLifecycle(Lxc layer, NodeName node, Context context) {
    this(layer, node, context, false);
  }

  private Condition started() {
    return contentsFollow
        ? ContentPlanner.booted(layer, node)
        : Condition.active(layer.name(), node);
  }

  private ContainerPaths place() {
    return ContainerPaths.of(layer, context.cluster());
  }

  private Step.Builder step(String verb) {
    return Step.layer(layer.name(), verb, node)
        .guard(LxcGuards.isMounted(place().below(), node, context));
  }

  Step start() {
    return start("it is not running").build();
  }

  /** Starts the container after it was stopped for a change to a lower layer. */
  Step startAgain() {
    return start("it was stopped for a change to a lower layer")
        .needs(Condition.stopped(layer.name(), node))
        .build();
  }

  private Step.Builder start(String why) {
    Step.Builder step =
        step("start")
            .says("Start the container", why)
            .guard(
                Guard.that(
                    "the container's configuration exists",
                    "[ -f " + Shell.quote(place().config()) + " ]"))
            .guard(LxcGuards.isStopped(layer))
            .runs(Command.exec("systemctl", "start", "--", ContainerUnit.name(layer)), untilUp());
    return proved(step).provides(started());
  }

  Step restart() {
    Step.Builder step =
        step("restart")
            .says("Restart the container", "it is running with an outdated configuration")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .runs(
                shutDown(),
                Command.exec("systemctl", "restart", "--", ContainerUnit.name(layer)),
                untilUp());
    if (contentsFollow) {
      step.provides(started());
    }
    return proved(step).build();
  }

  private Step.Builder proved(Step.Builder step) {
    step.check(LxcGuards.isRunning(layer))
        .needs(LxcEngine.basis(layer, node, context))
        .needs(NodeCondition.NETWORK.on(node), Condition.ready(layer.name(), node));
    layer.address().ifPresent(a -> step.check(LxcGuards.hasAddress(layer, a.address().toString())));
    return step;
  }

  /** Changes the limits of a running container, without a restart. */
  Step limit() {
    List<Command> commands = new ArrayList<>();
    ContainerConfig.limits(layer)
        .forEach(
            (key, value) ->
                commands.add(
                    Command.exec(
                        "lxc-cgroup",
                        "--lxcpath=" + ContainerPaths.REGISTRY,
                        "--name=" + layer.name(),
                        key,
                        value)));
    commands.add(Command.exec("install", "-D", "--mode=0600", place().config(), place().started()));
    return step("limit")
        .says("Change the limits of the running container", "they differ from the cluster file")
        .mark(PlanSymbol.CHANGE)
        .guard(LxcGuards.isRunning(layer))
        .runs(commands)
        .needs(LxcEngine.basis(layer, node, context))
        .needs(Condition.ready(layer.name(), node))
        .build();
  }

  /** Unfreezes a container that an interrupted snapshot left frozen. */
  Step thaw() {
    return step("thaw")
        .says("Unfreeze the container", "it is frozen")
        .mark(PlanSymbol.CHANGE)
        .runs(
            Command.exec(
                "lxc-unfreeze", "--lxcpath=" + ContainerPaths.REGISTRY, "--name=" + layer.name()))
        .check(LxcGuards.isRunning(layer))
        .needs(LxcEngine.basis(layer, node, context))
        .provides(started())
        .build();
  }

  Step stop() {
    return Step.layer(layer.name(), "stop", node)
        .says("Stop the container", "it is running")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(shutDown())
        // to the unit, a container that ends without a stop job has failed
        .runs(
            Command.script(
                "systemctl stop -- %1$s\nsystemctl reset-failed -- %1$s 2> /dev/null || true"
                    .formatted(ContainerUnit.name(layer))))
        .check(LxcGuards.isStopped(layer))
        .needs(below())
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }

  /**
   * If the container stops for a change to a lower layer, it stops only right before that change.
   */
  private List<Condition> below() {
    return context.cluster().lowerLayers(layer).stream()
        .map(lower -> Condition.held(lower.name(), node))
        .toList();
  }

  /** Status 2 is for a container that has ended meanwhile (lxc-stop(1)). */
  private Command shutDown() {
    String stop =
        "lxc-stop --lxcpath=%s --name=%s".formatted(ContainerPaths.REGISTRY, layer.name());
    String timed =
        new TimedStop(layer, context)
            .ofGuest(
                stop + " --nokill --timeout=$limit || [ $? = 2 ]", stop + " --kill || [ $? = 2 ]");
    return Command.script(
        """
        %s
        if [ "$state" != STOPPED ] && [ "$state" != none ]; then
        %sfi"""
            .formatted(LxcShell.state(layer), timed.indent(2)));
  }

  /**
   * Waits at most 60 s until the container runs and has its address, then at most 180 s until its
   * init has finished. A hanging init is the container's own problem, and is only reported.
   */
  private Command untilUp() {
    String address = layer.address().map(a -> a.address().toString()).orElse("");
    return Command.script(
        Script.of(
                    """
                    waited=0
                    until @readState@; [ "$state" = RUNNING ] && { [ -z '@address@' ] || @listAddresses@ | grep --quiet --fixed-strings --line-regexp -- '@address@'; }; do
                      if [ $waited -ge 60 ] || systemctl --quiet is-failed -- @unit@; then
                        echo "the container is $state after $waited s; its log ends:" >&2
                        journalctl --unit=@unit@ --no-pager --lines=15 --output=cat >&2
                        exit 1
                      fi
                      waited=$((waited + 1)); sleep 1
                    done
                    @waitForInit@""")
                .withShell("readState", LxcShell.state(layer).replace('\n', ';'))
                .withShell("address", address)
                .withShell("listAddresses", LxcShell.addresses(layer))
                .withShell("unit", ContainerUnit.name(layer))
                .withShell("waitForInit", waitForInit())
                .text()
            + waitForAnswer());
  }

  private String waitForAnswer() {
    return LxcShell.ready(layer)
        .filter(_ -> !contentsFollow)
        .map(test -> "\n" + ReadinessProbe.await(layer, test))
        .orElse("");
  }

  /** Before systemd 240, and until its bus is up, {@code --wait} fails at once (systemctl(1)). */
  private String waitForInit() {
    return """
        if [ -e %1$s/usr/lib/systemd/systemd ] || [ -e %1$s/lib/systemd/systemd ]; then
          deadline=$(($(date +%%s) + 180))
          while :; do
            init=$(timeout 30 %2$s sh -c 'timeout 10 systemctl is-system-running --wait > /dev/null; exec systemctl is-system-running' 2> /dev/null || true)
            case $init in running|degraded|maintenance|stopping) break ;; esac
            [ "$(date +%%s)" -lt $deadline ] || break
            progress "waiting for its services: ${init:-not answering}"
            sleep 1
          done
          progress "its services: ${init:-not answering}"
        fi"""
        .formatted(Shell.quote(place().rootfs()), LxcShell.attach(layer));
  }
}
