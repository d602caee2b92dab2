package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.Timer;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.plan.Planner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replacement of a node with a new server, which gets all its declared layers and resyncs its
 * replicas from the remaining nodes. The plan is that of an apply; this class reports the sync
 * sources, the unrecoverable data and any obstacles beforehand.
 */
public final class NodeReplacement {
  private static final DrbdEngine DRBD = new DrbdEngine();
  private static final LvmEngine LVM = new LvmEngine();

  private NodeReplacement() {}

  /** The result of planning, before anything is changed. */
  public sealed interface Feasibility permits Feasibility.Possible, Feasibility.Refused, Refusal {
    /**
     * A feasible replacement.
     *
     * @param sources the sync source of each resource
     * @param lost the layers that only the old server had; they are recreated empty
     */
    record Possible(
        NodeName node,
        Map<LayerName, NodeName> sources,
        List<LayerName> lost,
        Planner.Result planned)
        implements Feasibility {
      public Possible {
        sources = new TreeMap<>(sources);
        lost = List.copyOf(lost);
      }
    }

    /** A refusal because of an error in the cluster. */
    record Refused(Planner.Result planned) implements Feasibility {}
  }

  /** Plans the rebuild of the server that now answers as that node. */
  public static Feasibility plan(Context context, NodeName node) {
    Planner.Result planned = Planner.plan(context);
    if (planned.isRefused()) {
      return new Feasibility.Refused(planned);
    }
    Map<LayerName, NodeName> sources = new TreeMap<>();
    List<LayerName> onlyHere = new ArrayList<>();
    boolean isReplicated = false;
    for (Layer layer : context.cluster().layers().values()) {
      if (layer instanceof Drbd resource
          && context.cluster().nodesOf(resource).contains(node)
          && !context.cluster().isSingle(resource)) {
        isReplicated = true;
        Optional<DrbdEngine.Copying> copying = DRBD.toBeCopied(resource, context);
        copying
            .filter(resync -> resync.to().equals(node))
            .ifPresent(resync -> sources.put(resource.name(), resync.from()));
        copying
            .filter(resync -> resync.from().equals(node))
            .ifPresent(_ -> onlyHere.add(resource.name()));
      }
    }
    if (!onlyHere.isEmpty()) {
      return new Refusal(
          "only "
              + node
              + " has the data of "
              + words(onlyHere)
              + ": the missing replica is on the other node.",
          "Name the new node. To see the cluster's state:\n  cairn status");
    }
    if (steps(planned, node).isEmpty() || (isReplicated && sources.isEmpty())) {
      return new Refusal(
          node + " is not a new server: it already matches the cluster file.",
          "To replace the server, move its resources away, power it off, install the new one, and run this again. For"
              + " anything else:\n  cairn apply");
    }
    List<LayerName> inUse = inUse(context, node);
    if (!inUse.isEmpty()) {
      return new Refusal(
          node + " is not a new server: it is running " + words(inUse) + ".",
          "To bring it in line with the cluster file:\n  cairn apply");
    }
    return new Feasibility.Possible(node, sources, lost(context, planned, node), planned);
  }

  /** The assessment of a volume group's missing device, before anything is changed. */
  public sealed interface DeviceRemoval permits DeviceRemoval.Possible, Refusal {
    /** A device that held only writethrough caches, and can be removed from the group. */
    record Possible(Plan plan) implements DeviceRemoval {}
  }

  /**
   * Whether the device missing from the layer's group on that node can be removed without data
   * loss.
   */
  public static DeviceRemoval lostDevice(Context context, Layer layer, NodeName node) {
    if (layer instanceof ExistingLayer) {
      return new Refusal(
          layer.name() + " has 'existing: true', so Cairn does not repair it.",
          "To see what is wrong, and the commands that repair it:\n  cairn status");
    }
    if (!(layer instanceof VolumeGroup group) || !context.cluster().nodesOf(layer).contains(node)) {
      return new Refusal(
          layer.name() + " is not a volume group on " + node + ".",
          "To replace an array member or a DRBD backing disk, install a blank disk and run 'cairn apply'.");
    }
    return switch (LVM.loss(group, node, context)) {
      case LvmEngine.Loss.None() ->
          new Refusal(
              "no device of " + group.name() + " is missing on " + node + ".",
              "To see what is wrong:\n  cairn status");
      case LvmEngine.Loss.Final(var why) ->
          new Refusal(
              why + ".",
              "Reconnect the device, or restore from a backup: Cairn never forces LVM to discard data.");
      case LvmEngine.Loss.Bearable(var steps) -> new DeviceRemoval.Possible(Plan.of(steps));
    };
  }

  private static String words(List<LayerName> names) {
    return names.stream().map(LayerName::text).collect(Collectors.joining(", "));
  }

  private static List<Step> steps(Planner.Result planned, NodeName node) {
    return planned.plan().steps().stream().filter(step -> step.node().equals(node)).toList();
  }

  /** The topmost layers active on the node; a new server has none. */
  private static List<LayerName> inUse(Context context, NodeName node) {
    Set<LayerName> tops =
        context.cluster().layers().values().stream()
            .filter(
                layer ->
                    context.cluster().above(layer).stream().allMatch(Timer.class::isInstance)
                        && !layer.isExisting())
            .map(Layer::name)
            .collect(Collectors.toSet());
    List<LayerName> found = new ArrayList<>();
    for (LayerEngine engine : context.engines().implementing(LayerEngine.class).toList()) {
      for (LayerState state : engine.states(context)) {
        boolean works =
            state.health() == Health.OK || state.health() == Health.DEGRADED || state.isInUse();
        if (state.node().equals(node)
            && works
            && tops.contains(state.layer())
            && context.activeOn(context.cluster().layer(state.layer())).contains(node)) {
          found.add(state.layer());
        }
      }
    }
    return found;
  }

  /** The topmost unreplicated layers that are to be created on the node. */
  private static List<LayerName> lost(Context context, Planner.Result planned, NodeName node) {
    Cluster cluster = context.cluster();
    Set<LayerName> made =
        steps(planned, node).stream()
            .flatMap(
                step ->
                    step.subject() instanceof Subject.OfLayer(var layer)
                        ? Stream.of(layer)
                        : Stream.of())
            .collect(Collectors.toSet());
    return cluster.layers().values().stream()
        .filter(layer -> !(layer instanceof Timer))
        .filter(layer -> cluster.above(layer).stream().allMatch(Timer.class::isInstance))
        .filter(layer -> cluster.nodesOf(layer).contains(node))
        .filter(layer -> cluster.mobility(layer).resource().map(cluster::isSingle).orElse(true))
        .map(Layer::name)
        .filter(made::contains)
        .toList();
  }
}
