package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.AptCommands;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.HandOverCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.drbd.command.DrbdWaits;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.filesystem.DeclaredMount;
import io.cairn.engine.filesystem.NewFileSystem;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.MountInspection;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The steps that copy directories. The services stop only when both replicas have the copy, and the
 * peer is ready to run them.
 */
record CopyPlanner(CopiedStack stack, Context context) {
  private static final Condition RECORDED = HandOverCondition.FOREIGN_CONFIGURATION_KEPT.reached();
  private static final Condition PREPARED = HandOverCondition.PREPARED.reached();
  private static final Condition SWITCHED = HandOverCondition.LAYERS_CONVERTED.reached();

  List<Step> around(List<Step> others) {
    Step begin = begin();
    List<Step> steps = new ArrayList<>(List.of(begin, markPeer(begin)));
    Step.Builder switchOver = switchOver().needs(PREPARED);
    Set<Condition> later = afterSwitch(others, switchOver.build().provides());
    for (Step step : preparations(others)) {
      Set<Condition> needs =
          step.subject() instanceof Subject.OfLayer ? Set.of(RECORDED) : Set.of();
      steps.add(
          Collections.disjoint(step.needs(), later)
              ? step.also(needs, Set.of(PREPARED))
              : step.also(Set.of(SWITCHED), Set.of()));
    }
    if (!isResumed()) {
      Step copy = copy();
      steps.add(copy.also(Set.of(), Set.of(Condition.done(copy))));
      switchOver.needs(Condition.done(copy));
    }
    steps.add(switchOver.build());
    stack.services().stream()
        .flatMap(service -> context.start(service, stack.source()).stream())
        .forEach(step -> steps.add(step.withoutReason().also(Set.of(SWITCHED), Set.of())));
    steps.addAll(finish());
    return steps;
  }

  /**
   * An interrupted switch has stopped the services, and comparing all files would keep them down.
   */
  private boolean isResumed() {
    return CopyEngine.stage(context) == CopyStage.SWITCHING;
  }

  private List<Step> preparations(List<Step> others) {
    List<Step> steps = new ArrayList<>(others);
    newFileSystems().forEach(each -> each.creation().ifPresent(steps::add));
    installRsync().ifPresent(steps::add);
    steps.addAll(new ServiceCopy(stack).steps());
    return steps;
  }

  /** The conditions that hold only after the switch, and those of the steps that wait for them. */
  private static Set<Condition> afterSwitch(List<Step> steps, Set<Condition> conditions) {
    Set<Condition> more = new HashSet<>(conditions);
    steps.stream()
        .filter(step -> !Collections.disjoint(step.needs(), conditions))
        .forEach(step -> more.addAll(step.provides()));
    return more.equals(conditions) ? more : afterSwitch(steps, more);
  }

  private List<NewFileSystem> newFileSystems() {
    return stack.fileSystems().stream()
        .map(layer -> new NewFileSystem(layer, stack.source(), context))
        .toList();
  }

  private static Step.Builder step(String verb, NodeName node) {
    return Step.node(Subject.OfNode.PROTECT, verb, node).mark(PlanSymbol.CHANGE);
  }

  Optional<Step> installRsync() {
    return CopyStage.hasRsync(stack, context)
        ? Optional.empty()
        : Optional.of(
            step("install", stack.source())
                .mark(PlanSymbol.CREATE)
                .says("Install rsync", "it copies the files")
                .runs(
                    Command.script(
                        String.join(
                            "\n",
                            AptCommands.PATIENTLY,
                            AptCommands.REPAIR,
                            AptCommands.installing(List.of("rsync"), "--no-remove"))))
                .needs(NodeCondition.PACKAGES.on(stack.source()))
                .build());
  }

  private Guard isNotSwitched() {
    return Guard.that("no service has used the copy", "[ ! -e " + stack.record() + "/switched ]");
  }

  private Step begin() {
    Step.Builder step =
        step("begin", stack.source())
            .says("Record the copy of " + stack.names(), "it may be interrupted or undone")
            .runs(Command.script(stack.serviceFunctions() + MountInspection.linkSearch().strip()));
    if (CopyEngine.stage(context) == CopyStage.UNTOUCHED) {
      // a destroyed resource of that name may have left its record
      step.guard(stack.view(context).guards().isDown()).runs(Command.script("rm -rf \"$record\""));
    } else {
      step.guard(isNotSwitched());
    }
    Step begin =
        step.runs(
                Command.script(
                    """
                    [ -e "$record/switching" ] || {
                      replace "$record/links" links_to_mounts
                      replace "$record/directories" echo "$mounts"
                    }"""))
            .build();
    return begin.also(Set.of(), Set.of(Condition.done(begin), PREPARED));
  }

  private Step markPeer(Step begin) {
    return step("mark", stack.peer())
        .says(
            "Mark the replica as incomplete",
            "no failover may start the services on a part of the files")
        .runs(stack.markPeer())
        .needs(Condition.done(begin))
        .provides(RECORDED, PREPARED)
        .build();
  }

  private Step.Builder writing(String verb) {
    Step.Builder step = step(verb, stack.source()).guard(isNotSwitched());
    newFileSystems().forEach(each -> step.guard(each.exists()));
    return step.runs(stack.functions(context));
  }

  private Step copy() {
    ResourceView view = stack.view(context);
    DrbdWaits waits = new DrbdWaits(stack.name(), view.slot().minor());
    return writing("copy")
        .says(
            "Copy and compare %s while the services run".formatted(stack.names()),
            "only the files that change meanwhile are left for the stop")
        .runs(Command.script("for_each copy_all"), waits.connection(), waits.sync())
        .runs(Command.script("for_each copy_changes"))
        .needs(PREPARED)
        .build();
  }

  private Step.Builder switchOver() {
    NodeName source = stack.source();
    List<Step> registrations = stack.registrations(context);
    List<Command> units = new ArrayList<>();
    stack
        .fileSystems()
        .forEach(layer -> units.add(Command.put(DeclaredMount.of(layer, source, context).unit())));
    registrations.forEach(step -> units.addAll(step.commands()));
    units.add(UnitCommands.RELOAD);
    String script =
        Protection.script("switch-to-copy.sh")
            .withShell("writeUnits", "(\n" + Protection.shell(units) + "\n)")
            .withShell(
                "units",
                Shell.join(
                    Stream.concat(
                            stack.mountUnits().stream(), Stream.of(Units.target(stack.name())))
                        .toList()))
            .text();
    DrbdGuards guards = stack.view(context).guards();
    Step.Builder step =
        writing("switch")
            .says(
                "Stop the services, copy and compare the rest, mount the copy, and start them again",
                "each old directory is kept with the suffix .before-cairn")
            .effect(Effect.DISRUPTIVE)
            .guard(guards.isPrimary())
            // stopped services do not wait for the resync after a power cut
            .guard(isResumed() ? guards.isUpToDateHere() : guards.isUpToDateOnBoth())
            .runs(Command.script(script))
            .provides(SWITCHED);
    registrations.forEach(step::includes);
    for (FileSystem layer : stack.fileSystems()) {
      step.check(Guard.isMounted(layer.mount(), context.deviceBelow(layer, source)))
          .provides(Condition.active(layer.name(), source));
    }
    return step;
  }

  /** Also after an undo that has ended before its switch. */
  List<Step> finish() {
    Step peer =
        step("unmark", stack.peer())
            .says("Mark the replica as complete", "the services have switched to the copy")
            .runs(stack.unmarkPeer())
            .needs(SWITCHED)
            .build();
    // an interrupted switch may have left them, and they permit a copy over the data (copy.sh)
    List<String> markers = stack.mounts().stream().map(mount -> mount + "/.cairn-copy").toList();
    Step.Builder source =
        step("finish", stack.source())
            .says("Remove the lists of the copied files", "the copy is complete")
            .runs(
                Command.script(
                    """
                    rm -f /etc/systemd/system/*.d/protect-%s.conf %2$s/list:* %3$s
                    systemctl daemon-reload
                    : > %2$s/protected
                    sync --file-system /etc/systemd/system /var/lib/cairn"""
                        .formatted(stack.name(), stack.record(), Shell.join(markers))))
            .needs(SWITCHED);
    Stream.concat(stack.fileSystems().stream(), stack.services().stream())
        .forEach(
            layer ->
                context
                    .activeOn(layer)
                    .forEach(node -> source.needs(Condition.active(layer.name(), node))));
    return List.of(peer, source.build());
  }
}
