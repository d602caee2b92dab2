package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.readiness.ReadyState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The planner for one container on one node. */
final class ContainerPlanner {
  private final Lxc layer;
  private final NodeName node;
  private final Context context;
  private final NodeFacts survey;
  private final ContainerFacts facts;
  private final ContainerPaths place;
  private final IdRange ids;

  ContainerPlanner(Lxc layer, NodeName node, Context context, NodeFacts survey, IdRange ids) {
    this.layer = layer;
    this.node = node;
    this.context = context;
    this.survey = survey;
    this.facts = ContainerFacts.of(layer, node, context, survey);
    this.place = ContainerPaths.of(layer, context.cluster());
    this.ids = ids;
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    register().ifPresent(steps::add);
    if (context.activeOn(layer).contains(node)) {
      root().ifPresent(steps::add);
      restrict().ifPresent(steps::add);
      configure().ifPresent(steps::add);
      if (new MemoryBudget(node, context).keepsOff(layer)) {
        return steps;
      }
      List<Step> contents = contents();
      steps.addAll(run(new ContainerLifecycle(layer, node, context, !contents.isEmpty())));
      steps.addAll(contents);
    } else if (facts.isUp() && context.yieldsTo(layer, node).isPresent()) {
      steps.add(new ContainerLifecycle(layer, node, context).stop());
    }
    return steps;
  }

  /** Registers the container with LXC and installs its unit, on every node that may run it. */
  private Optional<Step> register() {
    ManagedFile unit = ContainerUnit.file(layer, context.cluster());
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    List<Command> unitCommands = new ArrayList<>();
    if (!facts.link().equals(Optional.of(place.home()))) {
      why.add("it is not registered with LXC");
      commands.add(Command.exec("mkdir", "--parents", "--", ContainerPaths.REGISTRY));
      commands.add(
          Command.exec("ln", "--symbolic", "--force", "-n", "--", place.home(), place.link()));
    }
    if (!unit.isIn(survey)) {
      why.add("its unit differs from the cluster file");
      unitCommands.add(Command.put(unit));
    }
    if (Units.startsAtBoot(layer, context.cluster()) && !facts.enabled().equals("enabled")) {
      why.add("its unit is not enabled");
      unitCommands.add(UnitCommands.enable(ContainerUnit.name(layer)));
    }
    if (!unitCommands.isEmpty()) {
      commands.addAll(unitCommands);
      commands.add(UnitCommands.renew(ContainerUnit.name(layer)));
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.layer(layer.name(), "register", node)
                .says("Register the container with LXC and systemd", String.join("; ", why))
                .guard(LxcGuards.isNoOther(place))
                .runs(commands)
                .needs(NodeCondition.PACKAGES.on(node))
                .provides(Condition.ready(layer.name(), node))
                .build());
  }

  /** Creates the root file system, or completes an interrupted restore. */
  private Optional<Step> root() {
    return switch (facts.root()) {
      case WHOLE -> Optional.empty();
      case ABSENT ->
          Optional.of(
              create("", "it does not exist")
                  .guard(
                      LxcGuards.isAbsent(
                          "the container's directory does not exist yet", place.home()))
                  .runs(creation().commands(image()))
                  .build());
      case UNKNOWN ->
          Optional.of(create(", unless it exists", notMounted()).runs(createUnlessThere()).build());
      case RESTORED, TO_CLEAR -> Optional.of(endRestore());
      // a finding, see LxcRules: it may have been moved manually
      case LOST -> Optional.empty();
    };
  }

  private String notMounted() {
    return place.mount() + " is not mounted, so its contents are not known yet";
  }

  private Step.Builder create(String unless, String why) {
    return Step.layer(layer.name(), "create", node)
        .says("Create the container from " + layer.image() + unless, why)
        .guard(isMounted())
        .guard(place.containers().guard())
        .check(hasRoot())
        .needs(LxcEngine.basis(layer, node, context))
        .provides(unpacked());
  }

  private ContainerImage image() {
    Set<String> local =
        survey.reply(LxcProbes.IMAGES).stream()
            .flatMap(reply -> reply.out().lines())
            .collect(Collectors.toUnmodifiableSet());
    return ContainerImage.of(layer.image(), local);
  }

  private ContainerCreation creation() {
    return new ContainerCreation(layer, place, LxcEngine.range(layer, ids));
  }

  // the survey could not check whether the container exists, so the step does
  private Command createUnlessThere() {
    String commands =
        creation().commands(image()).stream()
            .map(Command::toShell)
            .collect(Collectors.joining("\n"));
    return Command.script(
        "if [ -d %s ]; then progress 'the container already exists'\nelse\n%s\nfi"
            .formatted(Shell.quote(place.home()), commands));
  }

  private Step endRestore() {
    return Step.layer(layer.name(), "end-restore", node)
        .says("Finish an interrupted restore", "its temporary directories still exist")
        .mark(PlanSymbol.CHANGE)
        .guard(isMounted())
        .guard(place.containers().guard())
        .runs(Command.script(RootfsRestore.end(place)))
        .check(hasRoot())
        .needs(LxcEngine.basis(layer, node, context))
        .provides(unpacked())
        .build();
  }

  private Optional<Step> restrict() {
    if (!facts.isOpen() || facts.root() == ContainerFacts.Root.UNKNOWN) {
      return Optional.empty();
    }
    return Optional.of(
        Step.layer(layer.name(), "restrict", node)
            .says(
                "Restrict access to " + place.home(),
                "the node's users can read the container's files")
            .mark(PlanSymbol.CHANGE)
            .guard(isMounted())
            .runs(creation().restrict())
            .needs(LxcEngine.basis(layer, node, context))
            .build());
  }

  private Optional<Step> configure() {
    ManagedFile config = ContainerConfig.file(layer, context.cluster(), ids);
    Optional<String> there = survey.file(place.config()).found();
    boolean isThere = there.isPresent();
    boolean isAsDeclared =
        there.map(ContainerConfig::withoutOrigin).filter(config.text()::equals).isPresent();
    if (isAsDeclared || facts.root() == ContainerFacts.Root.LOST) {
      return Optional.empty();
    }
    String missing =
        facts.root() == ContainerFacts.Root.UNKNOWN ? notMounted() : "it does not exist";
    List<Command> commands = new ArrayList<>();
    if (isThere) {
      commands.add(
          new RootfsCustomization(layer, place.rootfs(), LxcEngine.range(layer, ids)).again());
    }
    commands.add(Command.put(config));
    commands.add(ContainerConfig.withOrigin(place));
    return Optional.of(
        Step.layer(layer.name(), "configure", node)
            .says(
                "Write the container's configuration",
                isThere ? "it differs from the cluster file" : missing)
            .mark(isThere ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .guard(isMounted())
            .guard(place.containers().guard())
            .guard(hasRoot())
            .runs(commands)
            .needs(LxcEngine.basis(layer, node, context))
            .needs(unpacked())
            .provides(Condition.ready(layer.name(), node))
            .build());
  }

  private List<Step> contents() {
    if (layer.contents().isEmpty()) {
      return List.of();
    }
    // the check is not run in a container that was started without its unit
    boolean answers =
        facts.isRunning()
            && facts.unitState().equals("active")
            && facts.ready().kind() == ReadyState.Kind.ANSWERS;
    return new ContentPlanner(layer, node, ContentFacts.of(layer, survey), answers).steps();
  }

  private List<Step> run(ContainerLifecycle run) {
    if (!facts.isUp()) {
      return List.of(run.start());
    }
    if (facts.state().filter("FROZEN"::equals).isPresent()) {
      return List.of(run.thaw());
    }
    if (context.isPausedBelow(layer, node)) {
      return List.of(run.stop(), run.startAgain());
    }
    return otherwiseConfigured(run).stream().toList();
  }

  private Optional<Step> otherwiseConfigured(ContainerLifecycle run) {
    String declared = ContainerConfig.file(layer, context.cluster(), ids).text();
    Optional<String> started =
        survey.file(place.started()).found().map(ContainerConfig::withoutOrigin);
    if (started.isEmpty() || started.get().equals(declared)) {
      return Optional.empty();
    }
    boolean onlyLimits =
        ContainerConfig.withoutLimits(started.get())
            .equals(ContainerConfig.withoutLimits(declared));
    return Optional.of(onlyLimits ? run.limit() : run.restart());
  }

  private Guard isMounted() {
    return LxcGuards.isMounted(place.below(), node, context);
  }

  private Guard hasRoot() {
    String what = place.rootfs() + " is the container's root file system";
    return place.hasSubvolumes()
        ? LxcGuards.isSubvolume(what, place.rootfs())
        : LxcGuards.isDirectory(what, place.rootfs());
  }

  private Condition unpacked() {
    return LayerCondition.UNPACKED.of(layer.name(), node);
  }
}
