package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.RestoredCopy;
import io.cairn.engine.lvm.state.SnapshotVolume;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The removal of a volume or a whole group, with its data; only when it, or a layer below it, was
 * named.
 */
public record LvmRemoval(Layer layer, VgLayers layers, Context context) {

  public static LvmRemoval of(Layer layer, Context context) {
    return new LvmRemoval(layer, VgLayers.of(layer, context.cluster()), context);
  }

  public List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    if (!context.mayDestroy(layer)) {
      return steps;
    }
    for (NodeName node : context.cluster().nodesOf(layer)) {
      Optional<LvmFacts> facts = context.facts(node).map(LvmFacts::of);
      if (facts.isPresent() && facts.get().unknown().isEmpty()) {
        steps.addAll(on(node, facts.get()));
      }
    }
    return steps;
  }

  /** The undeclared volumes on the nodes that the removal would also destroy. */
  public List<String> unnamed() {
    List<String> unnamed = new ArrayList<>();
    for (NodeName node : context.cluster().nodesOf(layer)) {
      context
          .facts(node)
          .map(LvmFacts::of)
          .filter(layers::isUsable)
          .ifPresent(
              facts -> {
                Set<String> named = named(facts);
                facts.volumes(layers.name()).stream()
                    .filter(volume -> volume.visibility() == Lv.Visibility.VISIBLE)
                    .filter(volume -> goesWithIt(volume) && !named.contains(volume.name()))
                    .map(volume -> "%s/%s on %s".formatted(layers.name(), volume.name(), node))
                    .forEach(unnamed::add);
              });
    }
    return unnamed;
  }

  private boolean goesWithIt(Lv volume) {
    return switch (layer) {
      case VolumeGroup group -> !group.isExisting();
      case ThinPool pool -> volume.pool().filter(pool.name().text()::equals).isPresent();
      // a thin snapshot does not depend on its origin
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          Volume _,
          Drbd _,
          FileSystem _,
          TopLayer _ ->
          volume.origin().filter(layer.name().text()::equals).isPresent()
              && !volume.type().equals("thin");
    };
  }

  private Set<String> named(LvmFacts facts) {
    Set<String> named = new HashSet<>();
    for (Layer declared : layers.all()) {
      named.add(declared.name().text());
      named.add(new RestoredCopy(layers.name(), declared.name()).name());
      SnapshotVolume.of(declared, layers, context, facts)
          .forEach(snapshot -> named.add(snapshot.volume().name()));
      if (declared instanceof LogicalVolume volume) {
        named.add(AttachedCache.nameBeforeAttach(volume));
      }
    }
    return named;
  }

  private List<Step> on(NodeName node, LvmFacts facts) {
    List<Step> steps = new ArrayList<>();
    if (isFirst()) {
      steps.addAll(new VgRepair(layers, node, context, facts).beforeRemoval());
    }
    if (layer instanceof VolumeGroup) {
      steps.addAll(group(node, facts));
    } else {
      SnapshotUnits.destroy(layer, node, context).ifPresent(steps::add);
      volume(node, facts).ifPresent(steps::add);
    }
    return steps;
  }

  /** Whether this is the first layer of the group to be removed. */
  private boolean isFirst() {
    return context.cluster().topDown().stream()
        .filter(one -> one.equals(layers.group()) || layers.all().contains(one))
        .filter(context::mayDestroy)
        .findFirst()
        .filter(layer::equals)
        .isPresent();
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers, context);
  }

  private Set<Condition> aboveGone(NodeName node) {
    Set<Condition> gone = new HashSet<>();
    for (Layer above : context.cluster().above(layer)) {
      // a resource on this volume is taken down on all its nodes
      gone.add(Condition.gone(above.name(), node));
      gone.add(Condition.stopped(above.name(), node));
    }
    return gone;
  }

  private Optional<Step> volume(NodeName node, LvmFacts facts) {
    String name = layer.name().text();
    Optional<Lv> there =
        facts
            .volume(layers.name(), name)
            .filter(v -> v.tags().contains(SnapshotTags.cluster(context.cluster().name())));
    List<String> snapshots =
        SnapshotVolume.of(layer, layers, context, facts).stream()
            .map(snapshot -> snapshot.volume().name())
            .toList();
    String copy = new RestoredCopy(layers.name(), layer.name()).name();
    boolean hasCopy = facts.volume(layers.name(), copy).isPresent();
    if (there.isEmpty() && snapshots.isEmpty() && !hasCopy) {
      return Optional.empty();
    }
    List<Command> commands = new ArrayList<>();
    Step.Builder step =
        Step.layer(layer.name(), "remove", node)
            .says(
                "Remove logical volume "
                    + layers.name()
                    + "/"
                    + name
                    + " with its data"
                    + (snapshots.isEmpty()
                        ? ""
                        : " and its snapshots " + String.join(", ", snapshots)),
                "selected for destruction")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(guards().isOurs())
            .needs(VgRepair.repaired(layers.name(), node));
    if (layer instanceof ThinVolume) {
      step.needs(SnapshotUnits.ended(layer.name(), node));
    }
    if (hasCopy) {
      step.guard(guards().isOurs(copy, "thin")).guard(guards().isClosed(copy));
      commands.add(LvmCommands.removeVolume(layers.name(), copy));
    }
    for (String snapshot : snapshots) {
      step.guard(guards().isSnapshot(snapshot)).guard(guards().isClosed(snapshot));
      commands.add(LvmCommands.removeVolume(layers.name(), snapshot));
    }
    if (there.isPresent()) {
      step.guard(guards().isOurs(name, there.get().type()))
          .guard(guards().isClosed(name))
          .guard(
              layer instanceof ThinPool
                  ? guards().isEmptyPool(name)
                  : guards().hasNoThickSnapshotBut(name, snapshots));
      commands.add(LvmCommands.removeVolume(layers.name(), name));
    }
    if (layer instanceof LogicalVolume volume && isLoose(volume, facts)) {
      step.guard(guards().isClosed(AttachedCache.nameBeforeAttach(volume)));
      commands.add(LvmCommands.removeVolume(layers.name(), AttachedCache.nameBeforeAttach(volume)));
    }
    return Optional.of(
        step.runs(commands)
            .check(guards().hasNo(name))
            .needs(aboveGone(node))
            .provides(Condition.gone(layer.name(), node))
            .build());
  }

  /** Whether the volume's cache exists and is not attached. */
  private boolean isLoose(LogicalVolume volume, LvmFacts facts) {
    return facts
        .volume(layers.name(), AttachedCache.nameBeforeAttach(volume))
        .filter(layers::mayOwn)
        .isPresent();
  }

  private List<Step> group(NodeName node, LvmFacts facts) {
    List<Step> steps = new ArrayList<>();
    if (layers.isManaged(facts)) {
      steps.add(remove(node));
    } else if (isLeft(node, facts)) {
      steps.add(unlabel(node, facts));
    }
    new AddedArrays(layers, node, context, facts)
        .reduce()
        .map(
            step ->
                step.needs(aboveGone(node))
                    .needs(VgRepair.repaired(layers.name(), node))
                    .provides(removed(layer, node), Condition.gone(layer.name(), node))
                    .build())
        .ifPresent(steps::add);
    List<String> files =
        VgPlanner.files(layers, node, context).stream()
            .map(ManagedFile::path)
            // all groups share the script
            .filter(path -> !path.equals(LvmPaths.SCRIPT) && !path.equals(LvmPaths.EXISTING_SCRIPT))
            .filter(path -> facts.node().file(path).found().isPresent())
            .toList();
    if (!files.isEmpty()) {
      steps.add(clean(node, files));
    }
    if (isLastOn(node) && LvmConfig.isWritten(facts.node())) {
      steps.add(reset(node, facts));
    }
    if (isLastOn(node)) {
      new PoolUsageTimer(node, context.cluster())
          .removal(facts, List.of(Condition.gone(layer.name(), node)))
          .ifPresent(steps::add);
    }
    return steps;
  }

  /** Whether this is the node's lowest group, and all others are removed with it. */
  private boolean isLastOn(NodeName node) {
    List<VolumeGroup> groups = VgLayers.on(context.cluster(), node);
    return groups.getFirst().equals(layer)
        && groups.stream().allMatch(context::mayDestroy)
        && !OmittedLayers.on(node, context).hasAny(InstalledUnit.Kind.VOLUME_GROUP);
  }

  /** Removes the filter: the hidden devices may be used for something else next. */
  private Step reset(NodeName node, LvmFacts facts) {
    Step.Builder step =
        Step.node("lvm", "reset", node)
            .says(
                "Remove Cairn's device filter from " + LvmPaths.LOCAL,
                "no declared volume group remains on the node")
            .mark(PlanSymbol.DESTROY)
            .runs(LvmConfig.remove(facts.node()))
            .runs(GuestDisks.remove(facts.node()));
    if (FilterPlanner.isSystemOnLvm(facts.node())) {
      // its copy of the filter would hide a freed device that the system's group is extended onto
      step.runs(FilterPlanner.renewal(facts.node()));
    }
    for (VolumeGroup group : VgLayers.on(context.cluster(), node)) {
      step.needs(removed(group, node), Condition.gone(group.name(), node));
    }
    return step.build();
  }

  private static Condition removed(Layer layer, NodeName node) {
    return LayerCondition.REMOVED.of(layer.name(), node);
  }

  private Step remove(NodeName node) {
    List<DevicePath> devices = context.devicesBelow(layer, node);
    List<Command> commands = new ArrayList<>();
    if (layers.isReplicated()) {
      // in the same step: once the unit stops, the resource may be demoted, and then nothing can be
      // removed
      commands.add(Command.exec("systemctl", "stop", "--", Units.group(layers.name())));
    }
    commands.add(LvmPaths.started(layers.name()).begin(devices));
    commands.addAll(LvmCommands.removeGroup(layers.name(), devices));
    commands.add(LvmPaths.started(layers.name()).end());
    return Step.layer(layer.name(), "remove", node)
        .says(
            "Remove volume group " + layers.name() + " and its physical volume labels",
            "selected for destruction")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(guards().isOurs())
        .guard(guards().hasDevices(devices))
        .guard(guards().isEmpty())
        .runs(commands)
        .check(guards().isAbsent())
        .needs(aboveGone(node))
        .needs(VgRepair.repaired(layers.name(), node))
        .provides(
            removed(layer, node),
            Condition.stopped(layer.name(), node),
            Condition.gone(layer.name(), node))
        .build();
  }

  /** Whether an interrupted creation or removal left physical volumes without the group. */
  private boolean isLeft(NodeName node, LvmFacts facts) {
    return !layers.isExisting()
        && facts.group(layers.name()).isEmpty()
        && !facts.hides(layers, context.devicesBelow(layer, node))
        && LvmPaths.started(layers.name()).isThere(facts.node());
  }

  private Step unlabel(NodeName node, LvmFacts facts) {
    List<DevicePath> devices =
        context.devicesBelow(layer, node).stream()
            .filter(device -> LvmPaths.started(layers.name()).isOn(device, facts.node()))
            .toList();
    Step.Builder step =
        Step.layer(layer.name(), "unlabel", node)
            .says(
                "Remove the leftover physical volume labels of " + layers.name(),
                "creating or removing the volume group was interrupted")
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(guards().isAbsent())
            .guard(guards().isBegun());
    List<Command> commands = new ArrayList<>();
    for (DevicePath device : devices) {
      // the file may name other devices by now
      step.guard(guards().wasBegun(device))
          .guard(BlankDevice.isUnused(device))
          .guard(Guard.isClosed(device))
          .guard(guards().isBlankOrBegun(device));
      commands.add(LvmCommands.unlabel(device));
      commands.add(BlankDevice.zeroBeginning(device));
    }
    commands.add(LvmPaths.started(layers.name()).end());
    return step.runs(commands)
        .needs(aboveGone(node))
        .provides(
            removed(layer, node),
            Condition.stopped(layer.name(), node),
            Condition.gone(layer.name(), node))
        .build();
  }

  private Step clean(NodeName node, List<String> files) {
    List<String> rm = new ArrayList<>(List.of("rm", "--force", "--"));
    rm.addAll(files);
    List<Command> commands = new ArrayList<>();
    if (!layers.isReplicated() && files.contains(Units.path(Units.group(layer.name())))) {
      commands.add(Command.exec("systemctl", "disable", "--now", "--", Units.group(layer.name())));
    }
    commands.add(new Command.Exec(rm));
    if (files.contains(Units.path(Units.group(layer.name())))) {
      commands.add(UnitCommands.RELOAD);
    }
    Step.Builder step = Step.layer(layer.name(), "clean", node);
    // the administrator's volumes stay active
    if (!layers.isExisting()) {
      step.guard(guards().isInactive());
    }
    return step.says(
            "Remove the activation unit and thin pool profiles of " + layers.name(),
            "the files still exist")
        .mark(PlanSymbol.DESTROY)
        .runs(commands)
        .needs(aboveGone(node))
        .needs(removed(layer, node), Condition.stopped(layer.name(), node))
        .provides(Condition.gone(layer.name(), node))
        .build();
  }
}
