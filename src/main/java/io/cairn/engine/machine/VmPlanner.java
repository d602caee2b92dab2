package io.cairn.engine.machine;

import io.cairn.contract.Context;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The planner for one VM on one node. */
record VmPlanner(VirtualMachine layer, NodeName node, Context context, NodeFacts survey) {
  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    VmFacts seen = VmFacts.of(layer, survey);
    register(seen).ifPresent(steps::add);
    VmLifecycle run = new VmLifecycle(layer, node, context);
    if (!context.activeOn(layer).contains(node)) {
      if (seen.isUp()) {
        steps.add(
            run.stop(
                context
                    .yieldsTo(layer, node)
                    .map(first -> "it yields to " + first)
                    .orElse("the VM is running, but its disk is active on another node")));
      }
      return steps;
    }
    restrict().ifPresent(steps::add);
    if (!seen.isUp()) {
      create().ifPresent(steps::add);
      if (hypervisor().isReady(seen) && !new MemoryBudget(node, context).keepsOff(layer)) {
        steps.add(run.start("the VM is not running"));
      }
    } else if (context.isPausedBelow(layer, node)) {
      steps.add(run.stop("the VM is running"));
      steps.add(run.startAgain());
    } else if (isOtherwiseStarted(seen)) {
      steps.add(run.restart("the VM is running with an outdated definition"));
    } else if (lacksDisk(seen)) {
      steps.add(run.restart("the VM is running without one of its disks"));
    } else {
      steps.addAll(new DiskGrowth(layer, node, context).steps(seen));
    }
    return steps;
  }

  /** Whether the VM was started, if at all, and is defined on this node as the file declares it. */
  boolean isAsDeclared() {
    VmFacts seen = VmFacts.of(layer, survey);
    return definition(seen).isIn(survey) && !(seen.isUp() && isOtherwiseStarted(seen));
  }

  private Optional<Step> restrict() {
    VmDisk disk = VmDisk.of(layer, node, context);
    Step.Builder step =
        Step.layer(layer.name(), "restrict", node)
            .says("Restrict access to " + disk.path(), "all users of the node can read the file")
            .mark(PlanSymbol.CHANGE)
            .needs(below(layer, node, context));
    return disk.restrict(survey)
        .map(
            command -> {
              disk.isTheOneMeant().forEach(step::guard);
              return step.runs(command).build();
            });
  }

  private boolean lacksDisk(VmFacts seen) {
    return !FurtherDisk.detached(layer, node, seen, context).isEmpty();
  }

  private Hypervisor hypervisor() {
    return Hypervisor.of(layer, context.cluster());
  }

  private ManagedFile definition(VmFacts seen) {
    return hypervisor().definition(node, seen, context);
  }

  /**
   * Whether the VM was started with another definition. A missing screen does not count, nor does a
   * missing video device if the guest has booted: the VM gets them at its next start.
   */
  private boolean isOtherwiseStarted(VmFacts seen) {
    String declared = definition(seen).text();
    String withoutScreen = declared.replace(DomainXml.SCREEN, "");
    return survey
        .file(new VmPaths(layer).started())
        .found()
        .filter(text -> !text.equals(declared) && !text.equals(withoutScreen))
        .filter(
            text ->
                seen.hasFailedToBoot() || !text.equals(withoutScreen.replace(DomainXml.VIDEO, "")))
        .isPresent();
  }

  /** Installs the definition and the unit, on every node that may run the VM. */
  private Optional<Step> register(VmFacts seen) {
    String unit = VmUnit.name(layer, context.cluster());
    List<String> why = new ArrayList<>();
    List<Command> commands = new ArrayList<>(seed(seen, why));
    commands.addAll(define(seen, why));
    List<Command> ofUnit = new ArrayList<>();
    for (ManagedFile file : List.of(hypervisor().script(), VmUnit.file(layer, context.cluster()))) {
      if (!file.isIn(survey)) {
        ofUnit.add(Command.put(file));
      }
    }
    if (!ofUnit.isEmpty()) {
      why.add("the unit is not as declared");
    }
    if (Units.startsAtBoot(layer, context.cluster()) && !seen.isEnabled()) {
      why.add("the unit is not enabled");
      ofUnit.add(UnitCommands.enable(unit));
    }
    if (!ofUnit.isEmpty()) {
      commands.addAll(ofUnit);
      commands.add(UnitCommands.renew(unit));
    }
    return commands.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.layer(layer.name(), "register", node)
                .says(
                    "Define the VM in " + hypervisor().keeper() + " and systemd",
                    String.join("; ", why))
                .mark(seen.id().isPresent() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
                .guard(hypervisor().isNoOther())
                .runs(commands)
                .needs(NodeCondition.PACKAGES.on(node))
                .provides(Condition.ready(layer.name(), node))
                .build());
  }

  private List<Command> seed(VmFacts seen, List<String> why) {
    CloudInitSeed seed = new CloudInitSeed(layer, context.cluster());
    if (layer.cloudInit().isEmpty()
        || (seen.hasSeed() && seed.files().stream().allMatch(file -> file.isIn(survey)))) {
      return List.of();
    }
    why.add("the cloud-init seed is not as declared");
    List<Command> commands = new ArrayList<>();
    commands.add(Command.exec("mkdir", "--parents", "--", new VmPaths(layer).directory()));
    seed.files().forEach(file -> commands.add(Command.put(file)));
    commands.add(seed.pack());
    return commands;
  }

  private List<Command> define(VmFacts seen, List<String> why) {
    List<Command> commands = new ArrayList<>();
    ManagedFile definition = definition(seen);
    if (!definition.isIn(survey)) {
      commands.add(Command.put(definition));
    }
    // virsh detach-disk may have changed libvirt's copy of the definition too
    if (!commands.isEmpty() || seen.id().isEmpty() || lacksDisk(seen)) {
      why.add(
          seen.id().isEmpty()
              ? "the VM is not defined in " + hypervisor().keeper()
              : "the definition is not as declared");
      commands.addAll(hypervisor().define());
    }
    if (seen.startsByItself()) {
      why.add(
          hypervisor().keeper()
              + " would autostart the VM, even if its disk is active on another node");
      commands.add(hypervisor().startNothing());
    }
    return commands;
  }

  /** Writes the initial content of the disk. */
  private Optional<Step> create() {
    VmDisk disk = VmDisk.of(layer, node, context);
    if (disk.write().isEmpty()) {
      return Optional.empty();
    }
    return switch (disk.content(survey)) {
      case VmDiskContent.Begun _ -> Optional.of(create(disk, "writing the image was interrupted"));
      case VmDiskContent.Blank _ -> Optional.of(create(disk, "the disk is blank or missing"));
      case VmDiskContent.Unknown(var why) ->
          Optional.of(createUnlessThere(disk, "the disk " + why));
      // other content is a finding, see VmRules
      case VmDiskContent.Whole _, VmDiskContent.Other _ -> Optional.empty();
    };
  }

  private Step create(VmDisk disk, String why) {
    Step.Builder step = creating(disk, "", why);
    disk.isWritable().forEach(step::guard);
    return step.runs(disk.write()).build();
  }

  private Step createUnlessThere(VmDisk disk, String why) {
    CreateIfMissing unless = disk.unlessWhole();
    return creating(disk, CreateIfMissing.WORDS, why)
        .guard(unless.easedGuard(disk.isWritable()))
        .runs(unless.easedCommand(disk.isWritable(), disk.write()))
        .build();
  }

  private Step.Builder creating(VmDisk disk, String unless, String why) {
    Step.Builder step =
        Step.layer(layer.name(), "create", node)
            .says(
                (VmImage.of(layer.image()) instanceof VmImage.Installer
                        ? "Create the empty disk " + disk.path()
                        : "Write " + layer.image() + " onto " + disk.path() + furtherImages())
                    + unless,
                why)
            .effect(Effect.DESTRUCTIVE);
    disk.isTheOneMeant().forEach(step::guard);
    return step.check(disk.isWhole())
        .needs(below(layer, node, context))
        .needs(NodeCondition.PACKAGES.on(node), Condition.ready(layer.name(), node))
        .provides(written(layer, node));
  }

  private String furtherImages() {
    return FurtherDisk.of(layer, node, context).stream()
        .flatMap(
            disk ->
                Stream.ofNullable(layer.volumes().images().get(disk.volume()))
                    .map(image -> ", and " + image + " onto " + disk.device()))
        .collect(Collectors.joining());
  }

  static Condition written(VirtualMachine layer, NodeName node) {
    return LayerCondition.WRITTEN.of(layer.name(), node);
  }

  /** The conditions that the disk exists, and is active on that node. */
  static Set<Condition> below(VirtualMachine layer, NodeName node, Context context) {
    Set<Condition> below = new HashSet<>(context.belowReady(layer, node));
    context
        .cluster()
        .lowerLayers(layer)
        .forEach(lower -> below.add(Condition.active(lower.name(), node)));
    return below;
  }
}
