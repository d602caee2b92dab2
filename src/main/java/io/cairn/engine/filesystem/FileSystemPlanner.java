package io.cairn.engine.filesystem;

import io.cairn.contract.Context;
import io.cairn.contract.KeptEntries;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.Mounts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreationMarker;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Mobility;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The planner for one file system on one node. */
final class FileSystemPlanner {
  private final FileSystem layer;
  private final NodeName node;
  private final Context context;
  private final FileSystemFacts facts;
  private final FileSystemGuards guards;
  private final CreationMarker begun;
  private final FileSystemShrinking shrinking;
  private final Optional<FileSystemLayerInsertion> lifting;

  /** Whether the backing device is renamed; systemd would unmount along with the former name. */
  private final boolean isRenamedBelow;

  /** Whether the backing device is inactive for a part of the plan. */
  private final boolean isPausedBelow;

  FileSystemPlanner(FileSystem layer, NodeName node, Context context, FileSystemFacts facts) {
    this.layer = layer;
    this.node = node;
    this.context = context;
    this.facts = facts;
    this.guards = FileSystemGuards.of(layer, node, context);
    this.begun = FileSystemCommands.begun(layer);
    this.shrinking = new FileSystemShrinking(layer, node, context, facts);
    this.lifting = FileSystemLayerInsertion.of(layer, node, context, facts);
    this.isRenamedBelow = context.isRenamedBelow(layer, node);
    this.isPausedBelow = context.isPausedBelow(layer, node);
  }

  /** Whether the plan unmounts the file system and mounts it again. */
  boolean isPaused() {
    return isChanged() || ((isRenamedBelow || isPausedBelow) && mounted().isPresent());
  }

  /**
   * Whether shrinking or a layer insertion unmounts and remounts the file system in its own steps.
   */
  private boolean isChanged() {
    return lifting.map(FileSystemLayerInsertion::isPaused).orElseGet(shrinking::isPaused);
  }

  List<Step> steps() {
    if (context.isConverted(layer, node)) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    prepare().ifPresent(steps::add);
    boolean isActive = context.activeOn(layer).contains(node);
    boolean isFirst = doesOnce(layer, node, context);
    if (isActive && isFirst && mounted().isEmpty() && lifting.isEmpty()) {
      create().ifPresent(steps::add);
    }
    steps.addAll(lifting.map(FileSystemLayerInsertion::steps).orElseGet(shrinking::steps));
    if (isPaused() && !isChanged()) {
      steps.add(
          unmounting(layer, node, context, "the file system is mounted")
              .needs(Condition.held(layer.name(), node))
              .build());
    }
    if (isActive && (mounted().isEmpty() || isPaused())) {
      steps.add(
          mounting(layer, node, context, whyMounted())
              .needs(Condition.stopped(layer.name(), node))
              .needs(FileSystemShrinking.released(layer, node))
              .build());
    }
    if (isActive && isFirst && mounted().isPresent() && !isPaused()) {
      new FileSystemGrowth(layer, node, context, facts).step().ifPresent(steps::add);
    }
    return steps;
  }

  /** The node that runs the one-time steps of a file system that several nodes mount. */
  private static NodeName first(FileSystem layer, Context context) {
    return context.activeOn(layer).getFirst();
  }

  /** Whether that node runs the file system's one-time steps. */
  static boolean doesOnce(FileSystem layer, NodeName node, Context context) {
    return !context.cluster().isShared(layer) || first(layer, context).equals(node);
  }

  private String whyMounted() {
    if (isChanged()) {
      return lifting.isPresent()
          ? "the file system was unmounted to insert a layer below it"
          : "the file system was unmounted for shrinking";
    }
    if (isPaused()) {
      return isRenamedBelow
          ? "the file system was unmounted to rename its volume"
          : "the file system was unmounted for a change to a layer below";
    }
    return "the file system is not mounted";
  }

  private Optional<Mounts.Mount> mounted() {
    return facts.node().mounts().at(layer.mount());
  }

  /** Creates the mount point and the unit, on every node that may mount the file system. */
  private Optional<Step> prepare() {
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    boolean needsPoint = needsPoint(why);
    if (needsPoint) {
      commands.add(FileSystemCommands.directory(layer));
      commands.add(FileSystemCommands.seal(layer));
    }
    commands.addAll(unit(why));
    if (begun.isThere(facts.node()) && isMade()) {
      // a stale marker would make later data look like the remains of mkfs
      why.add("the file system exists, but is still marked as being created");
      commands.add(begun.end());
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        Step.layer(layer.name(), "prepare", node)
            .says("Prepare the mount of " + layer.mount(), String.join("; ", why))
            .mark(mounted().isPresent() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node))
            .provides(new FileSystemClaim(layer, node, context.cluster()).written())
            .provides(Condition.ready(layer.name(), node));
    if (needsPoint) {
      step.guard(guards.isNotMounted()).guard(guards.hidesNothing());
    }
    if (isRenamedBelow) {
      // until then the old unit is correct for a node that reboots
      step.needs(context.belowReady(layer, node)).needs(Condition.stopped(layer.name(), node));
    }
    return Optional.of(step.build());
  }

  private List<Command> unit(List<String> why) {
    ManagedFile declared =
        MountUnit.file(layer, guards.device(), node, context.cluster(), MountUnit.Use.DECLARED);
    boolean mayBeBrick = OmittedLayers.onAnyNode(context).hasAny(InstalledUnit.Kind.GLUSTER);
    ManagedFile unit =
        mayBeBrick
            ? KeptEntries.of(declared.path(), facts.node())
                .in(declared, line -> line.text().equals(MountUnit.BEFORE_GLUSTER))
            : declared;
    List<Command> commands = new ArrayList<>();
    // a blocked unit is released after the file system check
    boolean differs = !unit.isIn(facts.node()) && !shrinking.isHeld() && lifting.isEmpty();
    if (differs) {
      why.add("the mount unit is not as declared");
      commands.add(Command.put(unit));
    }
    if (!isMovable() && !facts.unit(layer.name(), "enabled").equals("enabled")) {
      why.add("the mount unit is not enabled");
      commands.add(UnitCommands.enable(Units.mount(layer.mount())));
    }
    if (!commands.isEmpty()) {
      commands.add(UnitCommands.renew(Units.mount(layer.mount())));
    }
    if (differs && mounted().isPresent() && !isPaused()) {
      commands.add(FileSystemCommands.remount(layer));
    }
    return commands;
  }

  private boolean needsPoint(List<String> why) {
    return switch (facts.point(layer.name())) {
      case MountPoint.Mounted _ -> false;
      case MountPoint.Directory(var protection, _)
          when protection == MountPoint.Protection.IMMUTABLE ->
          false;
      case MountPoint.Directory _ -> why.add("the mount point is writable while unmounted");
      case MountPoint.Absent _ -> why.add("the mount point does not exist");
      case MountPoint.Unknown _ -> why.add("the mount point could not be read");
    };
  }

  private boolean isMade() {
    return facts.content(guards.device()).stream()
        .anyMatch(
            content ->
                content instanceof DeviceSignature.Holds holds
                    && FileSystemRules.isOurs(holds, layer));
  }

  private boolean isMovable() {
    return !(context.cluster().mobility(layer) instanceof Mobility.Fixed);
  }

  Optional<Step> create() {
    Optional<DeviceSignature> content = facts.content(guards.device());
    if (content.isEmpty()) {
      return Optional.of(createUnlessOurs(guards.device() + " does not exist yet"));
    }
    return switch (content.get()) {
      case DeviceSignature.Blank _ ->
          Optional.of(
              create(
                  "",
                  begun.isOn(guards.device(), facts.node())
                      ? "its creation was interrupted"
                      : guards.device() + " is blank",
                  guards.isProvablyBlank(),
                  FileSystemCommands.make(guards)));
      case DeviceSignature.Unknown(var reason) ->
          Optional.of(createUnlessOurs(guards.device() + " cannot be read yet: " + reason));
      case DeviceSignature.Unfinished(var of) ->
          FileSystemRules.isOurs(of, layer) ? Optional.of(createAgain()) : Optional.empty();
      // the declared file system needs no step; FileSystemRules reports any other content
      case DeviceSignature.Holds _, DeviceSignature.Ambiguous _ -> Optional.empty();
    };
  }

  private Step createAgain() {
    return create(
        "",
        "its creation was interrupted",
        List.of(guards.isUnfinished()),
        FileSystemCommands.makeAgain(guards));
  }

  private Step createUnlessOurs(String why) {
    return create(
        " if it is missing",
        why,
        List.of(guards.isBlankOrOurs()),
        FileSystemCommands.makeUnlessOurs(guards));
  }

  private Step create(String unless, String why, List<Guard> blank, Command make) {
    String what = "Create the " + layer.format().word() + " file system on " + guards.device();
    Step.Builder step =
        Step.layer(layer.name(), "create", node)
            .says(what + unless, why)
            .effect(Effect.DESTRUCTIVE);
    guards.isTheOneMeant().forEach(step::guard);
    step.guard(guards.isUnused()).guard(Guard.isClosed(guards.device()));
    blank.forEach(step::guard);
    if (guards.isToBeProven()) {
      step.runs(begun.begin(List.of(guards.device())), make, begun.end());
    } else {
      step.runs(make);
    }
    return step.runs(Command.SETTLE)
        .check(guards.isOurs())
        .needs(new FileSystemClaim(layer, node, context.cluster()).written())
        .needs(needed(layer, node, context))
        .provides(Condition.ready(layer.name(), node))
        .build();
  }

  /** The conditions for reading or writing the device. */
  static Set<Condition> needed(FileSystem layer, NodeName node, Context context) {
    Set<Condition> needed = new HashSet<>(context.belowReady(layer, node));
    needed.add(NodeCondition.PACKAGES.on(node));
    context.cluster().lowerLayers(layer).stream()
        .map(lower -> Condition.active(lower.name(), node))
        .forEach(needed::add);
    return needed;
  }

  /** Mounts an existing file system. */
  static Step mount(FileSystem layer, NodeName node, Context context) {
    return mounting(layer, node, context, "the file system is not mounted").build();
  }

  private static Step.Builder mounting(
      FileSystem layer, NodeName node, Context context, String why) {
    FileSystemGuards guards = FileSystemGuards.of(layer, node, context);
    Step.Builder step =
        Step.layer(layer.name(), "mount", node)
            .says("Mount " + layer.name() + " at " + layer.mount(), why);
    guards.isTheOneMeant().forEach(step::guard);
    if (context.cluster().isShared(layer)) {
      // the first node creates the file system, and its lock manager needs all nodes, and fencing
      step.needs(Condition.ready(layer.name(), first(layer, context)));
      context
          .cluster()
          .nodesOf(layer)
          .forEach(each -> step.needs(Condition.member(each), NodeCondition.BMCS.on(each)));
    }
    return step.guard(guards.isOurs())
        .runs(FileSystemCommands.start(layer))
        .check(guards.isMounted())
        .needs(needed(layer, node, context))
        .needs(Condition.ready(layer.name(), node))
        .provides(Condition.active(layer.name(), node));
  }

  /** Unmounts the file system; its upper layers have been stopped. */
  static Step unmount(FileSystem layer, NodeName node, Context context) {
    return unmounting(layer, node, context, "the file system is mounted").build();
  }

  static Step.Builder unmounting(FileSystem layer, NodeName node, Context context, String why) {
    Set<Condition> above = new HashSet<>();
    context
        .cluster()
        .above(layer)
        .forEach(upper -> above.add(Condition.stopped(upper.name(), node)));
    return Step.layer(layer.name(), "unmount", node)
        .says("Unmount " + layer.mount(), why)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(FileSystemCommands.stop(layer))
        .check(FileSystemGuards.of(layer, node, context).isNotMounted())
        .needs(above)
        .provides(Condition.stopped(layer.name(), node));
  }
}
