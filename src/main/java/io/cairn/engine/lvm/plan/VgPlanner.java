package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.DeviceIdentity;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.command.VgUnit;
import io.cairn.engine.lvm.sizing.VgExtension;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The planner for one volume group on one node. */
public final class VgPlanner {
  private final VgLayers layers;
  private final NodeName node;
  private final Context context;
  private final LvmFacts facts;
  private final List<DevicePath> devices;
  private final LvmGuards guards;

  public VgPlanner(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    this.layers = layers;
    this.node = node;
    this.context = context;
    this.facts = facts;
    this.devices = context.devicesBelow(layers.group(), node);
    this.guards = guards(layers, context);
  }

  public static LvmGuards guards(VgLayers layers, Context context) {
    return new LvmGuards(
        layers.name(),
        SnapshotTags.cluster(context.cluster().name()),
        context.cluster().nodesOf(layers.group()).stream()
            .flatMap(
                node ->
                    context.facts(node).stream()
                        .flatMap(
                            facts ->
                                LvmFacts.of(facts)
                                    .foreignDuplicates(VgLayers.on(context.cluster(), node))
                                    .stream()))
            .distinct()
            .sorted()
            .toList(),
        layers.isExisting());
  }

  /** The steps on every node of the volume group, active there or not. */
  public List<Step> nodeSteps() {
    List<Step> steps = new ArrayList<>();
    prepare().ifPresent(steps::add);
    layers.pools().forEach(pool -> forget(pool).ifPresent(steps::add));
    return steps;
  }

  /** The steps on the node where the volume group is active, and has no error. */
  public List<Step> groupSteps() {
    List<Step> steps = new ArrayList<>();
    Optional<VgLayerInsertion> lifting = VgLayerInsertion.of(layers.group(), node, context, facts);
    if (lifting.isPresent()) {
      steps.addAll(lifting.get().steps());
      if (lifting.get().isHidden()) {
        steps.addAll(new LvPlanner(layers, node, context, facts).steps());
      }
      return steps;
    }
    Optional<Vg> group = facts.group(layers.name());
    VgRepair vgRepair = new VgRepair(layers, node, context, facts);
    steps.addAll(vgRepair.steps());
    steps.addAll(new VolumeRenaming(layers, node, context, facts).steps());
    if (!layers.isExisting()) {
      steps.addAll(changesOfGroup(vgRepair));
    }
    VgExtension.of(layers, node, context, facts)
        .ifPresent(
            more -> {
              new AddedArrays(layers, node, context, facts)
                  .makeBootable(more)
                  .ifPresent(steps::add);
              steps.add(extend(more));
            });
    if (layers.isReplicated() && !facts.isRunning(Units.group(layers.name()))) {
      steps.add(start(layers, node, context));
    } else if (group.isPresent() && !inactive().isEmpty()) {
      steps.add(activate());
    }
    steps.addAll(new LvPlanner(layers, node, context, facts).steps());
    steps.addAll(new VolumeGrowth(layers, node, context, facts).steps());
    steps.addAll(new VolumeShrinking(layers, node, context, facts).steps());
    return steps;
  }

  /** The steps that create or change the group itself, as opposed to its volumes. */
  private List<Step> changesOfGroup(VgRepair repair) {
    List<Step> steps = new ArrayList<>();
    if (facts.group(layers.name()).isEmpty() || repair.isHalfMade()) {
      steps.add(create());
    }
    new Autoactivation(layers, node, context, facts).end().ifPresent(steps::add);
    return steps;
  }

  /** Writes the thin pool profiles and the activation unit, on every node. */
  private Optional<Step> prepare() {
    // while a layer is yet to be inserted, another step writes the unit
    String unit =
        VgLayerInsertion.of(layers.group(), node, context, facts).isPresent()
            ? Units.path(Units.group(layers.name()))
            : "";
    List<ManagedFile> missing =
        files(layers, node, context).stream()
            .filter(file -> !file.path().equals(unit) && !file.isIn(facts.node()))
            .toList();
    boolean isToBeEnabled = !layers.isReplicated() && !facts.isEnabled(Units.group(layers.name()));
    if (missing.isEmpty() && !isToBeEnabled) {
      return Optional.empty();
    }
    List<Command> commands = new ArrayList<>();
    missing.forEach(file -> commands.add(Command.put(file)));
    if (isToBeEnabled) {
      commands.add(UnitCommands.enable(Units.group(layers.name())));
    }
    commands.add(UnitCommands.renew(Units.group(layers.name())));
    return Optional.of(
        Step.layer(layers.name(), "prepare", node)
            .says(
                "Write the activation unit of "
                    + layers.name()
                    + (layers.pools().isEmpty() ? "" : " and the thin pool profiles"),
                missing.isEmpty()
                    ? "the unit is not enabled"
                    : missing.stream().map(ManagedFile::path).collect(Collectors.joining(", "))
                        + (missing.size() == 1 ? " is" : " are")
                        + " not as declared")
            .mark(facts.group(layers.name()).isPresent() ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
            .runs(commands)
            .needs(NodeCondition.PACKAGES.on(node))
            .needs(scripted())
            .provides(prepared(layers.name(), node))
            .build());
  }

  /** The conditions that the unit's script is installed. */
  private List<Condition> scripted() {
    LayerName lowest = lowest(node, context).name();
    return lowest.equals(layers.name()) ? List.of() : List.of(prepared(lowest, node));
  }

  /** Removes the profile of a pool's former name. */
  private Optional<Step> forget(ThinPool pool) {
    return pool.was()
        .map(LvmPaths::profile)
        .filter(path -> facts.node().file(path).found().isPresent())
        .map(
            path ->
                Step.layer(pool.name(), "forget", node)
                    .says("Remove " + path, "the thin pool was renamed")
                    .mark(PlanSymbol.DESTROY)
                    .runs(Command.exec("rm", "--force", "--", path))
                    // by then the pool uses the new profile
                    .needs(
                        Condition.ready(pool.name(), node), VgRepair.repaired(layers.name(), node))
                    .build());
  }

  static Condition prepared(LayerName group, NodeName node) {
    return LayerCondition.PREPARED.of(group, node);
  }

  /** The files of the group on that node. */
  static List<ManagedFile> files(VgLayers layers, NodeName node, Context context) {
    List<ManagedFile> files = new ArrayList<>();
    layers.pools().forEach(pool -> files.add(LvmConfig.profile(pool)));
    if (lowest(node, context).equals(layers.group())) {
      files.add(VgUnit.script());
    }
    if (layers.isExisting()) {
      files.add(VgUnit.existingScript());
    }
    files.add(unit(layers, node, context, VgUnit.Use.DECLARED));
    return List.copyOf(files);
  }

  /** The group whose step also installs the script that all groups on the node share. */
  private static VolumeGroup lowest(NodeName node, Context context) {
    return VgLayers.on(context.cluster(), node).getFirst();
  }

  static ManagedFile unit(VgLayers layers, NodeName node, Context context, VgUnit.Use use) {
    return VgUnit.file(
        layers.group(), node, context.devicesBelow(layers.group(), node), context.cluster(), use);
  }

  private Step create() {
    boolean hidden = facts.hides(layers, devices);
    CreateIfMissing unless = new CreateIfMissing(layers.name().text(), guards.isOurs());
    Step.Builder step =
        Step.layer(layers.name(), "create", node)
            .says(
                "Create volume group "
                    + layers.name()
                    + " on "
                    + list(devices)
                    + (hidden ? CreateIfMissing.WORDS : ""),
                hidden ? list(devices) + " cannot be read yet" : "the volume group does not exist")
            .effect(Effect.DESTRUCTIVE);
    List<Guard> blank = new ArrayList<>(List.of(guards.isAbsent()));
    for (Below.Backing backing : context.cluster().allBelow(layers.group(), node)) {
      isTheOneMeant(backing).forEach(step::guard);
      blank.addAll(isBlank(backing));
    }
    (hidden ? List.of(unless.easedGuard(blank)) : blank).forEach(step::guard);
    List<Command> commands = new ArrayList<>();
    commands.add(LvmPaths.started(layers.name()).begin(devices));
    if (hidden || LvmPaths.started(layers.name()).isThere(facts.node())) {
      commands.add(LvmCommands.unlabelBegun(devices));
    }
    commands.add(
        LvmCommands.createGroup(
            layers.name(), SnapshotTags.cluster(context.cluster().name()), devices));
    commands.add(LvmPaths.started(layers.name()).end());
    step.runs(hidden ? List.of(unless.easedCommand(blank, commands)) : commands)
        .check(guards.isOurs())
        .check(guards.hasDevices(devices))
        .needs(needed())
        .provides(Condition.ready(layers.name(), node));
    if (!layers.isReplicated()) {
      step.provides(Condition.active(layers.name(), node));
    }
    return step.build();
  }

  private Step extend(VgExtension more) {
    List<DevicePath> added = more.devices(context, node);
    Step.Builder step =
        Step.layer(layers.name(), "extend", node)
            .says(
                "Extend volume group " + layers.name() + " with " + list(added),
                "declared in the file, but not in the volume group yet"
                    + (layers.isExisting() ? AddedArrays.CONSEQUENCE : ""))
            .effect(Effect.DESTRUCTIVE)
            .guard(guards.isOurs());
    for (Below.Backing backing : more.backings()) {
      isTheOneMeant(backing).forEach(step::guard);
      isBlank(backing).forEach(step::guard);
    }
    step.runs(LvmPaths.started(layers.name()).begin(added));
    if (LvmPaths.started(layers.name()).isThere(facts.node())) {
      step.runs(LvmCommands.unlabelBegun(added));
    }
    return step.runs(LvmCommands.extendGroup(layers.name(), added))
        .runs(LvmPaths.started(layers.name()).end())
        .check(guards.isOurs())
        .check(layers.isExisting() ? guards.hasAmongItsDevices(added) : guards.hasDevices(devices))
        .needs(needed())
        .provides(CachePlanner.freed(layers.name(), node))
        .build();
  }

  private static String list(List<DevicePath> devices) {
    return devices.stream().map(DevicePath::text).collect(Collectors.joining(", "));
  }

  private List<Guard> isTheOneMeant(Below.Backing backing) {
    DevicePath device = context.device(backing, node);
    List<Guard> all = new ArrayList<>();
    all.add(Guard.that(device + " is a block device", "[ -b " + Shell.quote(device.text()) + " ]"));
    if (backing instanceof Below.OnLayer(var name)) {
      all.addAll(DeviceIdentity.guards(context.cluster().layer(name), device));
    }
    facts
        .node()
        .blocks()
        .at(device)
        .map(found -> found.size())
        .filter(size -> size.bytes() > 0)
        .ifPresent(size -> all.add(BlankDevice.isOfSize(device, "a device", size)));
    return all;
  }

  /** The device is unused and blank. */
  private List<Guard> isBlank(Below.Backing backing) {
    DevicePath device = context.device(backing, node);
    List<Guard> all = new ArrayList<>();
    all.add(BlankDevice.isUnused(device));
    all.add(Guard.isClosed(device));
    all.add(guards.isBlankOrBegun(device));
    if (BlankDevice.isToBeProven(backing, context.cluster())) {
      all.add(guards.isZeroOrBegun(device));
    }
    return all;
  }

  private Set<Condition> needed() {
    Set<Condition> needed = new HashSet<>(below(layers, node, context));
    needed.add(prepared(layers.name(), node));
    needed.add(VgRepair.repaired(layers.name(), node));
    return needed;
  }

  /** The group's devices exist and are active, and the device filter is set. */
  private static Set<Condition> below(VgLayers layers, NodeName node, Context context) {
    Set<Condition> needed = new HashSet<>(context.belowReady(layers.group(), node));
    needed.add(NodeCondition.PACKAGES.on(node));
    needed.add(FilterPlanner.set(node));
    context.cluster().lowerLayers(layers.group()).stream()
        .map(lower -> Condition.active(lower.name(), node))
        .forEach(needed::add);
    return needed;
  }

  // a cache that is not attached yet has nothing to activate
  private List<Lv> inactive() {
    Set<String> declared =
        layers.all().stream().map(layer -> layer.name().text()).collect(Collectors.toSet());
    return facts.volumes(layers.name()).stream()
        .filter(volume -> declared.contains(volume.name()) && !volume.isActive())
        .toList();
  }

  private Step activate() {
    Step.Builder step =
        Step.layer(layers.name(), "activate", node)
            .says(
                "Activate "
                    + (layers.isExisting() ? "Cairn's" : "the")
                    + " logical volumes of "
                    + layers.name(),
                inactive().stream().map(Lv::name).collect(Collectors.joining(", "))
                    + " is not active")
            .mark(PlanSymbol.CHANGE)
            .guard(guards.isOurs());
    if (layers.isExisting()) {
      // vgchange would activate the administrator's volumes too
      inactive().forEach(volume -> activate(volume, step));
    } else {
      step.guard(guards.hasDevices(devices))
          .runs(LvmCommands.activateGroup(layers.name()))
          .check(guards.isActive());
    }
    return step.runs(Command.SETTLE)
        .needs(below(layers, node, context))
        .needs(VgRepair.repaired(layers.name(), node))
        .provides(active(layers, node))
        .build();
  }

  private void activate(Lv volume, Step.Builder step) {
    step.guard(guards.isOurs(volume.name(), volume.type()))
        .runs(LvmCommands.activateVolume(layers.name(), volume.name()))
        .check(guards.isActive(volume.name()));
  }

  /** The group is active, and with it all its existing volumes. */
  private static Condition[] active(VgLayers layers, NodeName node) {
    List<Condition> active = new ArrayList<>();
    active.add(Condition.active(layers.name(), node));
    layers.all().forEach(layer -> active.add(Condition.active(layer.name(), node)));
    return active.toArray(Condition[]::new);
  }

  /** Activates the group on the node where the resource below is primary. */
  public static Step start(VgLayers layers, NodeName node, Context context) {
    return starting(layers, node, context, "the volume group is inactive").build();
  }

  static Step.Builder starting(VgLayers layers, NodeName node, Context context, String why) {
    LvmGuards guards = guards(layers, context);
    return Step.layer(layers.name(), "activate", node)
        .says("Activate volume group " + layers.name(), why)
        .guard(guards.isOurs())
        .runs(Command.exec("systemctl", "start", "--", Units.group(layers.name())))
        .check(guards.hasDevices(context.devicesBelow(layers.group(), node)))
        .check(guards.isActive())
        .needs(below(layers, node, context))
        .needs(prepared(layers.name(), node), Condition.ready(layers.name(), node))
        .needs(VgRepair.repaired(layers.name(), node))
        .provides(active(layers, node));
  }

  /** Deactivates the group; the layers above its volumes have been stopped. */
  public static Step stop(VgLayers layers, NodeName node, Context context) {
    return stopping(layers, node, context, "the volume group is active").build();
  }

  static Step.Builder stopping(VgLayers layers, NodeName node, Context context, String why) {
    Set<Condition> above = new HashSet<>();
    context.cluster().upFrom(layers.group()).stream()
        .filter(layer -> !layer.equals(layers.group()))
        .forEach(upper -> above.add(Condition.stopped(upper.name(), node)));
    layers.all().forEach(own -> above.remove(Condition.stopped(own.name(), node)));
    Step.Builder step =
        Step.layer(layers.name(), "deactivate", node)
            .says("Deactivate volume group " + layers.name(), why)
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .runs(Command.exec("systemctl", "stop", "--", Units.group(layers.name())))
            .check(guards(layers, context).isInactive())
            .needs(above)
            .provides(Condition.stopped(layers.name(), node));
    layers.all().forEach(own -> step.provides(Condition.stopped(own.name(), node)));
    return step;
  }
}
