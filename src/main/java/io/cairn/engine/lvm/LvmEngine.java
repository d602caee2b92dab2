package io.cairn.engine.lvm;

import io.cairn.contract.Activatable;
import io.cairn.contract.BlockConsumer;
import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.NodeState;
import io.cairn.contract.Requirements;
import io.cairn.contract.Shrinking;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.check.ForeignVgs;
import io.cairn.engine.lvm.check.LvmNodeRules;
import io.cairn.engine.lvm.check.UndeclaredVolumes;
import io.cairn.engine.lvm.check.VgRules;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.plan.FilterPlanner;
import io.cairn.engine.lvm.plan.GuestDisks;
import io.cairn.engine.lvm.plan.LostCacheDevice;
import io.cairn.engine.lvm.plan.LvmRemoval;
import io.cairn.engine.lvm.plan.PoolUsageTimer;
import io.cairn.engine.lvm.plan.PvVisibility;
import io.cairn.engine.lvm.plan.VgLayerInsertion;
import io.cairn.engine.lvm.plan.VgPlanner;
import io.cairn.engine.lvm.plan.VolumeGrowth;
import io.cairn.engine.lvm.plan.VolumeShrinking;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cache;
import io.cairn.graph.Cluster;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Mobility;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine for LVM: volume groups, volumes with or without a cache, thin pools and thin volumes.
 */
public final class LvmEngine implements Activatable, BlockProvider, BlockConsumer {
  @Override
  public String name() {
    return "lvm";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof LvmLayer;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return switch ((LvmLayer) layer) {
      case VolumeGroup _ -> new Requirements(List.of("lvm2"), List.of("dm_mod"));
      case LogicalVolume volume ->
          new Requirements(
              List.of("lvm2"),
              volume.cache().map(Cache::kind).map(LvmEngine::module).stream().toList());
      // these tools check and repair the pool's metadata (lvmthin(7))
      case ThinPool _, ThinVolume _ ->
          new Requirements(List.of("lvm2", "thin-provisioning-tools"), List.of("dm_thin_pool"));
    };
  }

  private static String module(Cache.Kind kind) {
    return switch (kind) {
      case DM_CACHE -> "dm_cache";
      case DM_WRITECACHE -> "dm_writecache";
    };
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return switch ((LvmLayer) layer) {
      case VolumeGroup group -> new VgGuide(group, cluster);
      case InVolumeGroup part -> new VolumeGuide(part, cluster);
    };
  }

  /**
   * The probes for {@link LvmFacts} on a server that Cairn must not change. By default vgs renews
   * an outdated metadata backup (tools/reporter.c, {@code check_current_backup}).
   */
  public static List<Probe> reports() {
    return LvmProbes.reports(" backup { backup=0 archive=0 }");
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return LvmProbes.of(cluster, node);
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(node -> plan(node, context));
  }

  private static FilterPlanner filter(NodeName node, Context context, LvmFacts facts) {
    List<VgLayerInsertion> lifted =
        VgLayers.on(context.cluster(), node).stream()
            .flatMap(group -> VgLayerInsertion.of(group, node, context, facts).stream())
            .toList();
    return new FilterPlanner(
        node,
        PvVisibility.of(node, context),
        facts,
        lifted,
        GuestDisks.files(node, context.cluster()));
  }

  private static List<Step> plan(NodeName node, Context context) {
    List<Step> steps = new ArrayList<>();
    List<VolumeGroup> groups = VgLayers.on(context.cluster(), node);
    Optional<LvmFacts> facts = context.facts(node).map(LvmFacts::of);
    if (groups.isEmpty() || facts.filter(f -> f.unknown().isEmpty()).isEmpty()) {
      return steps;
    }
    steps.addAll(filter(node, context, facts.get()).steps());
    for (VolumeGroup group : groups) {
      VgLayers layers = new VgLayers(group, context.cluster()).at(node);
      VgPlanner planner = new VgPlanner(layers, node, context, facts.get());
      steps.addAll(planner.nodeSteps());
      if (context.activeOn(layers.group()).contains(node)
          && VgRules.allowsWork(layers, node, context, facts.get())) {
        steps.addAll(planner.groupSteps());
      }
      ThinSchedule.of(layers).forEach(schedule -> steps.addAll(schedule.plan(node, context)));
    }
    new PoolUsageTimer(node, context.cluster()).step(facts.get()).ifPresent(steps::add);
    return steps;
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return LvmRemoval.of(layer, context).steps();
  }

  @Override
  public List<String> undeclaredIn(Layer layer, Context context) {
    return LvmRemoval.of(layer, context).unnamed();
  }

  /** The device of a volume; a volume group and a thin pool have none. */
  @Override
  public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return DeviceNames.of(layer, node, context.cluster());
  }

  /** The observed size, else the size from the group's extent allocation. */
  @Override
  public Optional<Size> size(Layer layer, NodeName node, Context context) {
    return BlockProvider.super.size(layer, node, context).or(() -> expected(layer, node, context));
  }

  @Override
  public Optional<Size> unallocated(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .filter(_ -> layer instanceof VolumeGroup)
        .map(LvmFacts::of)
        .flatMap(
            facts ->
                ExtentAllocation.of(VgLayers.of(layer, context.cluster()), node, context, facts))
        .filter(ExtentAllocation::fits)
        .map(allocation -> allocation.left().size());
  }

  /** An existing volume gets its declared size; a smaller one only if that is proved safe. */
  @Override
  public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    Optional<Size> shrunk = VolumeShrinking.sizeOf(layer, node, context);
    if (shrunk.isPresent()) {
      return shrunk;
    }
    Optional<Size> now = size(layer, node, context);
    return Stream.concat(now.stream(), VolumeGrowth.declared(layer).stream()).max(Size::compareTo);
  }

  @Override
  public Shrinking shrinking(Layer layer, NodeName node, Size device, Context context) {
    return lifting(layer, node, context)
        .map(lifting -> lifting.to(device))
        .orElseGet(
            () ->
                new Shrinking.Refused(
                    "Volume group " + layer.name() + " is on this volume.",
                    "Declare the current size. To shrink manually: free the last extents (pvmove(8)),"
                        + " run pvresize --setphysicalvolumesize, then lvreduce(8), then update the file."));
  }

  /** True while a layer is inserted below the group; its volumes are deactivated with it. */
  @Override
  public boolean isPaused(Layer layer, NodeName node, Context context) {
    return context.activeOn(layer).contains(node)
        && lifting(layer, node, context).filter(VgLayerInsertion::isInUse).isPresent();
  }

  private static Optional<VgLayerInsertion> lifting(Layer layer, NodeName node, Context context) {
    return layer instanceof VolumeGroup group
        ? context
            .facts(node)
            .map(LvmFacts::of)
            .flatMap(facts -> VgLayerInsertion.of(group, node, context, facts))
        : Optional.empty();
  }

  /** Renaming a pool changes no device: it has none, and its volumes are named by their group. */
  @Override
  public boolean isRenamed(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .map(LvmFacts::of)
        .flatMap(
            facts -> facts.previousName(VgLayers.of(layer, context.cluster()).name(), layer.name()))
        .isPresent();
  }

  /**
   * A thin volume's unprovisioned blocks read as zeros (kernel documentation, thin-provisioning).
   */
  @Override
  public Optional<Guard> readsAsZeros(Layer layer, NodeName node, Context context) {
    return layer instanceof ThinVolume
        ? device(layer, node, context).map(LvmGuards::isUnmapped)
        : Optional.empty();
  }

  @Override
  public Optional<String> resyncSnapshotTime(Layer layer, NodeName node, Context context) {
    return new VolumeSnapshots(layer, node, context).keptBeforeResync();
  }

  private static Optional<Size> expected(Layer layer, NodeName node, Context context) {
    if (layer instanceof ThinVolume thin) {
      return Optional.of(Extents.holding(thin.size()).size());
    }
    return layer instanceof LogicalVolume
        ? context
            .facts(node)
            .map(LvmFacts::of)
            .flatMap(
                facts ->
                    ExtentAllocation.of(
                        VgLayers.of(layer, context.cluster()), node, context, facts))
            .map(allocation -> allocation.part(layer.name()).data().size())
        : Optional.empty();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return moves(layer, context)
        ? List.of(VgPlanner.start(VgLayers.of(layer, context.cluster()), node, context))
        : List.of();
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return moves(layer, context)
        ? List.of(VgPlanner.stop(VgLayers.of(layer, context.cluster()), node, context))
        : List.of();
  }

  /** Volumes are activated with their group; a group that is not replicated never moves. */
  private static boolean moves(Layer layer, Context context) {
    return layer instanceof VolumeGroup
        && !(context.cluster().mobility(layer) instanceof Mobility.Fixed);
  }

  /** The assessment of a device that is missing from a volume group. */
  public sealed interface Loss {
    /** No device of the group is reported missing. */
    record None() implements Loss {}

    /** Removing the device from the group would lose data, or that is unknown. */
    record Final(String why) implements Loss {}

    /** The device held only clean caches. */
    record Bearable(List<Step> steps) implements Loss {
      public Bearable {
        steps = List.copyOf(steps);
      }
    }
  }

  /** Assesses the loss of a physical volume of the volume group on the node. */
  public Loss loss(VolumeGroup group, NodeName node, Context context) {
    Optional<LvmFacts> facts = context.facts(node).map(LvmFacts::of);
    if (facts.isEmpty() || facts.get().unknown().isPresent()) {
      return new Loss.Final("LVM on " + node + " does not report its state");
    }
    LostCacheDevice lost =
        new LostCacheDevice(new VgLayers(group, context.cluster()), node, context, facts.get());
    return lost.isLost()
        ? lost.obstacle()
            .<Loss>map(Loss.Final::new)
            .orElseGet(() -> new Loss.Bearable(lost.steps()))
        : new Loss.None();
  }

  @Override
  public List<LayerState> states(Context context) {
    return VgLayers.all(context.cluster()).stream()
        .flatMap(
            group -> new LvmStates(new VgLayers(group, context.cluster()), context).all().stream())
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).stream()
                .flatMap(facts -> new ForeignVgs(node, context, facts).states().stream())
                .toList());
  }

  @Override
  public List<Finding> check(Context context) {
    return context.onEachNode(node -> check(node, context));
  }

  private static List<Finding> check(NodeName node, Context context) {
    List<Finding> findings = new ArrayList<>();
    List<VolumeGroup> groups = VgLayers.on(context.cluster(), node);
    Optional<LvmFacts> facts = context.facts(node).map(LvmFacts::of);
    if (groups.isEmpty() || facts.isEmpty()) {
      return findings;
    }
    findings.addAll(new LvmNodeRules(node, PvVisibility.of(node, context), facts.get()).findings());
    findings.addAll(new UndeclaredVolumes(node, context, facts.get()).findings());
    facts
        .filter(seen -> seen.unknown().isEmpty())
        .flatMap(seen -> filter(node, context, seen).lackOfSpace())
        .ifPresent(findings::add);
    for (VolumeGroup group : groups) {
      VgLayers layers = new VgLayers(group, context.cluster()).at(node);
      findings.addAll(new VgRules(layers, node, context, facts.get()).findings());
      ThinSchedule.of(layers)
          .forEach(schedule -> findings.addAll(schedule.findings(node, context, facts.get())));
    }
    return findings;
  }
}
