package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.QuiesceHooks;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.timeout.TimedStop;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;

/** The steps that start and stop an existing VM on one node. */
record VmLifecycle(VirtualMachine layer, NodeName node, Context context) {
  private String unit() {
    return VmUnit.name(layer, context.cluster());
  }

  Step start(String why) {
    return starting("start", "Start the VM", why).build();
  }

  /** Starts the VM after it was stopped for an offline change of a lower layer. */
  Step startAgain() {
    return starting("start", "Start the VM", "the VM was stopped for a change to a lower layer")
        .needs(Condition.stopped(layer.name(), node))
        .build();
  }

  Step restart(String why) {
    return starting("restart", "Restart the VM", why, shutDown())
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .build();
  }

  /** Stops the unit first, in case it has missed the end of its VM. */
  private Step.Builder starting(String verb, String intent, String why, Command... before) {
    VmDisk disk = VmDisk.of(layer, node, context);
    Step.Builder step = Step.layer(layer.name(), verb, node).says(intent, why);
    disk.isTheOneMeant().forEach(step::guard);
    FurtherDisk.of(layer, node, context)
        .forEach(further -> further.isAttachable().forEach(step::guard));
    return step.guard(disk.isWhole())
        .runs(before)
        .runs(
            Command.script(
                """
                systemctl reset-failed -- %1$s 2> /dev/null || true
                systemctl stop -- %1$s
                %2$ssystemctl start -- %1$s || {
                  journalctl --unit=%1$s --no-pager --lines=15 --output=cat >&2
                  exit 1
                }"""
                    .formatted(unit(), disk.growing())))
        .runs(
            VmProbes.ready(layer)
                .map(test -> Command.script(ReadinessProbe.await(layer, test)))
                .stream()
                .toList())
        .check(isRunning())
        .needs(VmPlanner.below(layer, node, context))
        .needs(NodeCondition.NETWORK.on(node), Condition.ready(layer.name(), node))
        .needs(VmPlanner.written(layer, node))
        .provides(Condition.active(layer.name(), node));
  }

  /** The guest agent, if there is one, freezes the file systems; then the VM is paused. */
  QuiesceHooks still() {
    String script = "sh " + hypervisor().script().path() + " %s " + layer.name();
    return new QuiesceHooks(
        layer.name(), isRunning(), "", script.formatted("hold"), script.formatted("let-go"));
  }

  Guard isRunning() {
    return Guard.that(
        layer.name() + " is running",
        hypervisor().state() + "[ \"$state\" = running ] || " + tell());
  }

  Guard isStopped() {
    return Guard.that(
        layer.name() + " is not running",
        hypervisor().state()
            + "case $state in 'shut off' | crashed | '') ;; *) "
            + tell()
            + " ;; esac");
  }

  private Hypervisor hypervisor() {
    return Hypervisor.of(layer, context.cluster());
  }

  private static String tell() {
    return "{ echo \"the VM is ${state:-not running}\"; exit 1; }";
  }

  /** The script of an older Cairn lacks try-stop, and its stop powers the VM off after 120 s. */
  private Command shutDown() {
    String script = hypervisor().script().path();
    String timed =
        new TimedStop(layer, context)
            .ofGuest(
                """
                if grep -q try-stop %1$s; then sh %1$s try-stop %2$s $limit
                else limit=115; timeout $limit sh %1$s stop %2$s; fi"""
                    .formatted(script, layer.name()),
                "sh %s stop %s 0".formatted(script, layer.name()));
    return Command.script(
        """
        %sif [ "$state" = running ] || [ "$state" = paused ]; then
        %sfi"""
            .formatted(hypervisor().state(), timed.indent(2)));
  }

  /** Stops the VM through its unit, and directly if it was started without the unit. */
  Step stop(String why) {
    return Step.layer(layer.name(), "stop", node)
        .says("Stop the VM", why)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(shutDown())
        .runs(
            Command.script(
                Script.of(
                        """
                        systemctl stop -- @unit@
                        @readState@[ "$state" != running ] && [ "$state" != paused ] || sh @script@ stop @name@""")
                    .withShell("unit", unit())
                    .withShell("readState", hypervisor().state())
                    .withShell("script", hypervisor().script().path())
                    .withShell("name", layer.name())
                    .text()))
        .check(isStopped())
        .needs(
            context.cluster().lowerLayers(layer).stream()
                .map(lower -> Condition.held(lower.name(), node))
                .toList())
        .provides(Condition.stopped(layer.name(), node))
        .build();
  }
}
