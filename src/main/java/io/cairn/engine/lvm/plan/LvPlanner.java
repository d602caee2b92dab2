package io.cairn.engine.lvm.plan;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.CreateIfMissing;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.sizing.Overcommitment;
import io.cairn.engine.lvm.sizing.PoolExtensionPvs;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.LvmPaths;
import io.cairn.engine.lvm.state.PoolCreationMarker;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VgLayout.Part;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The planner for the volumes of one group on one node. */
final class LvPlanner {
  private final VgLayers layers;
  private final NodeName node;
  private final Context context;
  private final LvmFacts facts;
  private final LvmGuards guards;
  private final String tag;

  LvPlanner(VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    this.layers = layers;
    this.node = node;
    this.context = context;
    this.facts = facts;
    this.guards = VgPlanner.guards(layers, context);
    this.tag = SnapshotTags.cluster(context.cluster().name());
  }

  List<Step> steps() {
    Optional<ExtentAllocation> allocation = ExtentAllocation.of(layers, node, context, facts);
    List<Step> steps = new ArrayList<>();
    if (allocation.isEmpty() || !allocation.get().fits()) {
      return steps;
    }
    for (LogicalVolume volume : layers.volumes()) {
      create(volume, allocation.get()).ifPresent(steps::add);
      steps.addAll(
          new CachePlanner(volume, layers, node, context, facts)
              .steps(allocation.get().part(volume.name())));
    }
    for (ThinPool pool : layers.pools()) {
      create(pool, allocation.get()).or(() -> configureAutoextend(pool)).ifPresent(steps::add);
      layers.thinVolumes(pool).forEach(thin -> create(thin, pool).ifPresent(steps::add));
    }
    return steps;
  }

  private Optional<Lv> observed(LayerName name) {
    return facts.volume(layers.name(), name.text());
  }

  private List<DevicePath> on(Optional<Below> on) {
    return ExtentAllocation.place(on, node, context);
  }

  /** The placement, as in {@code on /dev/vdb, /dev/vdc}; empty if any device will do. */
  static String where(List<DevicePath> on) {
    return on.isEmpty()
        ? ""
        : on.stream().map(DevicePath::text).collect(Collectors.joining(", ", " on ", ""));
  }

  private Step.Builder step(Layer layer, String verb) {
    return Step.layer(layer.name(), verb, node)
        .guard(guards.isOurs())
        .needs(
            Condition.ready(layers.name(), node),
            Condition.active(layers.name(), node),
            Condition.grown(layers.name(), node),
            VgPlanner.prepared(layers.name(), node),
            VgRepair.repaired(layers.name(), node),
            CachePlanner.freed(layers.name(), node),
            FilterPlanner.set(node))
        .provides(Condition.ready(layer.name(), node), Condition.active(layer.name(), node));
  }

  private String why(ExtentAllocation allocation) {
    return whyMade() + "; " + allocation.summary();
  }

  private boolean isHidden() {
    return facts.hides(layers, context.devicesBelow(layers.group(), node));
  }

  private String whyMade() {
    return isHidden()
        ? "the contents of " + layers.name() + " cannot be read yet"
        : "the volume does not exist";
  }

  private String unlessThere() {
    return isHidden() ? CreateIfMissing.WORDS : "";
  }

  /**
   * Creates the volume and checks it. If the survey could not read the group, creates it only if it
   * is missing.
   */
  private Step.Builder make(
      Step.Builder step, Layer layer, String type, Size size, List<Command> commands) {
    String name = layer.name().text();
    Guard ours = guards.isOurs(name, type);
    return isHidden()
        ? step.runs(
                new CreateIfMissing(name, ours).easedCommand(List.of(guards.hasNo(name)), commands))
            .check(ours)
        : step.guard(guards.hasNo(name)).runs(commands).check(guards.isMade(name, type, size));
  }

  private Optional<Step> create(LogicalVolume volume, ExtentAllocation allocation) {
    if (observed(volume.name()).isPresent()) {
      return Optional.empty();
    }
    List<DevicePath> on = on(volume.on());
    Extents data = allocation.part(volume.name()).data();
    String name = volume.name().text();
    Step.Builder step =
        step(volume, "create")
            .says(
                "Create logical volume "
                    + layers.name()
                    + "/"
                    + name
                    + " of "
                    + data
                    + where(on)
                    + unlessThere(),
                why(allocation))
            .provides(created(volume.name(), node));
    List<Command> commands =
        new ArrayList<>(
            List.of(LvmCommands.createVolume(layers.name(), name, tag, data, on), Command.SETTLE));
    if (layers.isExisting() || !Luks.among(context.cluster().downFrom(volume)).isEmpty()) {
      // The free extents hold the data of removed volumes, or decrypt to noise. lvcreate(8) zeroes
      // only 4 KiB, and DRBD would refuse the volume as not blank.
      commands.add(BlankDevice.zeroBeginning(context.device(volume, node)));
      commands.add(Command.SETTLE);
    }
    make(step, volume, "linear", data.size(), commands);
    if (on.isEmpty()) {
      step.needs(afterThoseWithAPlace());
    }
    return Optional.of(step.build());
  }

  /** An unpinned volume must not take the space that a pinned one needs. */
  private List<Condition> afterThoseWithAPlace() {
    List<Condition> before = new ArrayList<>();
    layers.volumes().stream()
        .filter(v -> v.on().isPresent())
        .forEach(v -> before.add(Condition.ready(v.name(), node)));
    layers.pools().stream()
        .filter(p -> p.on().isPresent())
        .forEach(p -> before.add(Condition.ready(p.name(), node)));
    return before;
  }

  // both of the volume's steps provide "ready"; this condition orders them
  static Condition created(LayerName volume, NodeName node) {
    return LayerCondition.CREATED.of(volume, node);
  }

  private Optional<Step> create(ThinPool pool, ExtentAllocation allocation) {
    if (observed(pool.name()).isPresent()) {
      return Optional.empty();
    }
    List<DevicePath> on = on(pool.on());
    Part of = allocation.part(pool.name());
    List<Command> commands =
        new ArrayList<>(
            new PoolCreationMarker(layers.name())
                .around(
                    pool.name().text(), LvmCommands.createPool(layers.name(), pool, tag, of, on)));
    if (isLimited(pool)) {
      commands.add(PoolExtensionPvs.keep(layers.name(), pool.name()));
    }
    Step.Builder step =
        step(pool, "create")
            .says(
                "Create thin pool %s/%s of %s, with chunks of %s and metadata of %s%s%s"
                    .formatted(
                        layers.name(),
                        pool.name(),
                        of.data(),
                        LvmCommands.chunk(pool, of),
                        of.metadata(),
                        where(on),
                        unlessThere()),
                why(allocation) + overcommitment(pool, of.data().size()));
    make(step, pool, "thin-pool", of.data().size(), commands);
    if (pool.autoExtend().isOn()) {
      step.check(guards.isWatched(pool.name().text()));
    }
    if (on.isEmpty()) {
      step.needs(afterThoseWithAPlace());
    }
    return Optional.of(step.build());
  }

  private boolean isLimited(ThinPool pool) {
    return PoolExtensionPvs.isLimited(pool, layers, node, context);
  }

  private String overcommitment(ThinPool pool, Size data) {
    return new Overcommitment(layers.thinVolumes(pool), data)
        .inWords()
        .map(s -> "; " + s)
        .orElse("");
  }

  /** Supplies the settings that an existing pool lacks. */
  private Optional<Step> configureAutoextend(ThinPool pool) {
    Lv there = observed(pool.name()).orElseThrow();
    List<Command> commands = new ArrayList<>();
    List<String> why = new ArrayList<>();
    List<Guard> checks = new ArrayList<>();
    String profile = LvmPaths.profileName(pool.name());
    if (there.profile().filter(profile::equals).isEmpty()) {
      why.add("the pool does not use its profile");
      commands.add(LvmCommands.useProfile(layers.name(), pool.name()));
    }
    if (isLimited(pool) && !new PoolExtensionPvs(layers.name(), pool.name(), facts).isKept()) {
      why.add("the pool could be extended onto devices that are not declared for it");
      commands.add(PoolExtensionPvs.keep(layers.name(), pool.name()));
    }
    if (pool.autoExtend().isOn() && there.monitoring() == Lv.Monitoring.NOT_WATCHED) {
      why.add("the pool is not monitored, so it would not be extended automatically");
      commands.add(LvmCommands.watch(layers.name(), pool.name()));
      checks.add(guards.isWatched(pool.name().text()));
    }
    if (commands.isEmpty()) {
      return Optional.empty();
    }
    Step.Builder step =
        step(pool, "watch")
            .says("Configure autoextend for thin pool " + pool.name(), String.join("; ", why))
            .mark(PlanSymbol.CHANGE)
            .guard(guards.isOurs(pool.name().text(), "thin-pool"))
            .runs(commands);
    checks.forEach(step::check);
    return Optional.of(step.build());
  }

  private Optional<Step> create(ThinVolume volume, ThinPool pool) {
    if (observed(volume.name()).isPresent()) {
      return Optional.empty();
    }
    Step.Builder step =
        step(volume, "create")
            .says(
                "Create thin volume "
                    + layers.name()
                    + "/"
                    + volume.name()
                    + " of "
                    + volume.size()
                    + " in "
                    + pool.name()
                    + unlessThere(),
                whyMade());
    return Optional.of(
        make(
                step,
                volume,
                "thin",
                volume.size(),
                List.of(
                    LvmCommands.createThin(layers.name(), volume, pool.name(), tag),
                    Command.SETTLE))
            .needs(Condition.ready(pool.name(), node), Condition.active(pool.name(), node))
            .build());
  }
}
