package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.UndeclaredLayer;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.command.DrbdGuards;
import io.cairn.engine.filesystem.NewFileSystem;
import io.cairn.engine.service.InstalledService;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps back to plain directories on the source. The new storage keeps its copy. */
record CopyUndo(CopiedStack stack, Context context) implements Undo {
  /** Whether the latest data is on the replicated file systems. */
  private boolean copiesBack() {
    return !CopyEngine.stage(context).isPending();
  }

  @Override
  public Optional<String> obstacle() {
    if (context.facts(stack.source()).isEmpty()
        || (copiesBack() && !context.observed().unreachable().isEmpty())) {
      return Optional.of("these nodes are needed: " + context.observed().unreachable());
    }
    if (!stack.hasOnlyStorageAndServices()
        || stack.view(context).seen().stream().anyMatch(on -> on.facts().isDecidedByPacemaker())) {
      return Optional.of("first reduce the cluster to " + CopiedStack.PLAIN);
    }
    return switch (CopyEngine.stage(context)) {
      case NONE, UNTOUCHED, UNKNOWN, UNDONE ->
          Optional.of(stack.source() + ", the preferred node, has no protection to undo");
      case BEGUN, SWITCHING, UNDOING -> Optional.empty();
      case SWITCHED, PROTECTED ->
          hasLatestData()
              ? Optional.empty()
              : Optional.of(
                  "%1$s must be primary, up to date and connected; see 'cairn status', then: cairn move %2$s %1$s"
                      .formatted(stack.source(), stack.name()));
    };
  }

  private boolean hasLatestData() {
    return stack
        .view(context)
        .on(stack.source())
        .filter(on -> on.isPrimary() && on.isUpToDate() && on.isConnected())
        .isPresent();
  }

  @Override
  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (copiesBack()) {
      new CopyPlanner(stack, context).installRsync().ifPresent(steps::add);
      steps.add(copyBack());
      steps.add(
          step("mark", stack.peer())
              .says("Mark the replica as outdated", "it gets no writes after the switch")
              .runs(stack.markPeer())
              .build());
    }
    steps.add(switchBack());
    context.facts(stack.peer()).ifPresent(_ -> steps.add(retirePeer()));
    steps.add(end());
    return inSequence(steps);
  }

  private static List<Step> inSequence(List<Step> steps) {
    List<Step> ordered = new ArrayList<>();
    Set<Condition> previous = Set.of();
    for (Step step : steps) {
      Set<Condition> done = Set.of(Condition.done(step));
      ordered.add(step.also(previous, done));
      previous = done;
    }
    return ordered;
  }

  private static Step.Builder step(String verb, NodeName node) {
    return Step.node(Subject.OfNode.PROTECT, verb, node).mark(PlanSymbol.CHANGE);
  }

  private Step.Builder onSource(String verb) {
    Step.Builder step = step(verb, stack.source());
    if (copiesBack()) {
      DrbdGuards guards = stack.view(context).guards();
      step.guard(guards.isPrimary()).guard(guards.isUpToDateHere());
      stack
          .fileSystems()
          .forEach(layer -> step.guard(new NewFileSystem(layer, stack.source(), context).exists()));
    }
    return step.runs(stack.functions(context));
  }

  private Step copyBack() {
    return onSource("copy-back")
        .says(
            "Copy and compare %s while the services run".formatted(stack.names()),
            "each gets a new directory with the suffix .cairn-undo, which has the later writes too")
        .runs(Command.script("for_each copy_all_back\nfor_each copy_changes_back"))
        .build();
  }

  private Step switchBack() {
    return onSource("switch-back")
        .effect(CopyEngine.stage(context) == CopyStage.BEGUN ? Effect.SAFE : Effect.DISRUPTIVE)
        .says(
            copiesBack()
                ? "Stop the services, copy and compare the rest, and start them on the new directories"
                : "Leave the services on plain directories",
            "they no longer depend on " + stack.name())
        .runs(
            Command.script(
                Protection.script("switch-from-copy.sh")
                    .withShell("mountUnits", Shell.join(stack.mountUnits()))
                    .withShell(
                        "removeUnits", "(\n" + Protection.shell(release(stack.source())) + "\n)")
                    .text()))
        .build();
  }

  private Step retirePeer() {
    return step("retire", stack.peer())
        .mark(PlanSymbol.DESTROY)
        .says(
            "Remove the mount units, and release the services", "the replica and the packages stay")
        .guard(stack.view(context).guards().isNotPrimary())
        .runs(release(stack.peer()))
        .runs(stack.unmarkPeer())
        .runs(
            Command.script(
                "for each in %s; do [ ! -d \"$each\" ] || chattr -i -- \"$each\"; done"
                    .formatted(Shell.join(stack.mounts()))))
        .build();
  }

  private Step end() {
    return step("end-undo", stack.source())
        .says("Record the end of the protection", "no service may start on the copy")
        .runs(
            Command.script(
                """
                cd %s
                : > undone
                sync --file-system .
                rm directories
                sync --file-system .
                find . -type f ! -name undone -delete
                sync --file-system ."""
                    .formatted(stack.record())))
        .build();
  }

  /** Works on whatever part exists, and stops no service. */
  private List<Command> release(NodeName node) {
    List<Command> commands = new ArrayList<>();
    String target = Units.target(stack.name());
    Stream.concat(stack.mountUnits().stream(), stack.services().stream().map(Service::unit))
        .map(unit -> UnitCommands.unlist(unit, target))
        .map(unlist -> "if [ -e %s ]; then\n%s\nfi".formatted(Units.path(target), unlist))
        .forEach(script -> commands.add(Command.script(script)));
    stack
        .services()
        .forEach(
            each -> commands.addAll(new InstalledService(each, stack.cluster()).release(node)));
    stack
        .mountUnits()
        .forEach(unit -> commands.add(Command.exec("rm", "--force", "--", Units.path(unit))));
    commands.add(Command.exec("sync", "--file-system", "/etc/systemd/system"));
    commands.add(UnitCommands.RELOAD);
    return commands;
  }

  @Override
  public String result() {
    return "The services run on plain directories on %s again. Remove the mountpoint guards from your jobs. %s"
        .formatted(stack.source(), removal());
  }

  /** How to remove the new storage. */
  String removal() {
    Cluster cluster = stack.cluster();
    return "The copy on %s is no longer updated. To remove it, take 'protect', the file systems and the services out of the cluster file, then:%s"
        .formatted(
            stack.name(),
            cluster.downFrom(stack.resource()).stream()
                .filter(layer -> !layer.isExisting())
                .filter(layer -> cluster.lowerLayers(layer).stream().allMatch(Layer::isExisting))
                .map(layer -> "\n  " + UndeclaredLayer.destroy(layer.name().text()))
                .collect(Collectors.joining()));
  }
}
