package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.engine.drbd.plan.TargetRemoval;
import io.cairn.engine.machine.DiskListRules;
import io.cairn.engine.pacemaker.CibRemoval;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The destroy operation. It removes the named layers with their data, top down. */
public final class Destroy {
  private Destroy() {}

  /** The result of planning, before anything is changed. */
  public sealed interface Feasibility {
    /** A feasible operation, with its plan. */
    record Possible(List<Layer> layers, Plan plan) implements Feasibility {}

    /** A refusal: these layers hold data or depend on a removed layer, and were not named. */
    record NotNamed(List<LayerName> missing) implements Feasibility {}

    /** A refusal: a disk of a VM would be wiped that the operator did not mean. */
    record WrongDisk(String why) implements Feasibility {}

    /** A refusal: these undeclared objects would be removed too. */
    record Unnamed(Set<String> what) implements Feasibility {}

    /** A refusal: a node does not answer, so its content is unknown. */
    record NodesSilent(Map<NodeName, String> why) implements Feasibility {}
  }

  /**
   * Plans the destruction of the named layers and everything over them.
   *
   * @param wanted the layers to remove, each with everything over it
   * @param named the layers whose data the operator agreed to destroy; naming a layer covers the
   *     layers over it
   */
  public static Feasibility plan(Context context, Set<LayerName> wanted, Set<LayerName> named) {
    if (!context.observed().unreachable().isEmpty()) {
      return new Feasibility.NodesSilent(context.observed().unreachable());
    }
    Cluster cluster = context.cluster();
    Set<Layer> going = closure(cluster, wanted);
    Set<Layer> covered = closure(cluster, named);
    List<LayerName> missing =
        going.stream()
            .filter(layer -> !covered.contains(layer) && hasLine(layer, cluster))
            .filter(layer -> !(layer instanceof ExistingLayer))
            .map(Layer::name)
            .toList();
    if (!missing.isEmpty()) {
      return new Feasibility.NotNamed(missing);
    }
    for (Layer layer : going) {
      if (layer instanceof VirtualMachine vm) {
        Optional<String> why =
            new DiskListRules(vm, context)
                .refusalToOverwrite()
                .or(() -> stillAttached(vm, covered, named, cluster));
        if (why.isPresent()) {
          return new Feasibility.WrongDisk(why.get());
        }
      }
    }
    Set<String> unnamed = new TreeSet<>();
    going.forEach(
        layer -> unnamed.addAll(context.engines().of(layer).undeclaredIn(layer, context)));
    unnamed.addAll(omittedOver(going, context));
    if (!unnamed.isEmpty()) {
      return new Feasibility.Unnamed(unnamed);
    }
    List<Layer> topDown = cluster.topDown().stream().filter(going::contains).toList();
    return new Feasibility.Possible(topDown, removal(topDown, context));
  }

  private static Plan removal(List<Layer> topDown, Context context) {
    Cluster cluster = context.cluster();
    List<Layer> remaining = new ArrayList<>(cluster.bottomUp());
    Plan plan = Plan.EMPTY;
    for (Layer layer : topDown) {
      remaining.remove(layer);
      plan = plan.then(destruction(layer, remaining, context));
      // a new layer of that name would be stopped from the start
      plan =
          plan.then(
              Plan.of(
                  cluster.nodesOf(layer).stream()
                      .filter(node -> !context.mayStart(layer, node))
                      .map(node -> new AdminStateSteps(layer, node, cluster).clear().build())
                      .toList()));
    }
    return plan;
  }

  /**
   * A layer leaves its target before anything is removed. But a file system is unmounted first: if
   * that fails, the stack agent must still know the mount, to end the processes that hold it.
   */
  private static Plan destruction(Layer layer, List<Layer> remaining, Context context) {
    List<Step> steps = context.engines().of(layer).destroy(layer, context);
    if (layer instanceof Drbd resource) {
      return Plan.of(steps).then(Plan.of(CibRemoval.of(resource, context).stream().toList()));
    }
    List<Step> unlisting = TargetRemoval.of(layer, remaining, context);
    Map<Boolean, List<Step>> isEarlier =
        steps.stream()
            .collect(
                Collectors.partitioningBy(
                    step ->
                        !unlisting.isEmpty()
                            && layer instanceof FileSystem
                            && step.provides()
                                .contains(Condition.stopped(layer.name(), step.node()))));
    return Plan.of(isEarlier.getOrDefault(true, List.of()))
        .then(Plan.of(unlisting))
        .then(Plan.of(isEarlier.getOrDefault(false, List.of())));
  }

  /** The units of omitted layers that need one of these, and may have their data there. */
  private static List<String> omittedOver(Set<Layer> going, Context context) {
    List<String> units =
        going.stream().flatMap(layer -> Units.active(layer, context.cluster()).stream()).toList();
    return OmittedLayers.onAnyNode(context).units().stream()
        .filter(unit -> unit.requires().stream().anyMatch(units::contains))
        .map(InstalledUnit::name)
        .toList();
  }

  /** Naming a further disk is no consent to wipe the boot disk. */
  private static Optional<String> stillAttached(
      Layer layer, Set<Layer> covered, Set<LayerName> named, Cluster cluster) {
    return VmDisks.further(layer, cluster).stream()
        .filter(covered::contains)
        .filter(_ -> !named.contains(layer.name()))
        .filter(_ -> !covered.contains(cluster.lowerLayers(layer).getFirst()))
        .findFirst()
        .map(
            disk ->
                ("%2$s is a disk of %1$s, which would be destroyed too. To keep the VM, first remove"
                        + " %2$s from its 'over', and apply. To destroy both, name both.")
                    .formatted(layer.name(), disk.name()));
  }

  /** Whether the layer is declared in the file under its own name. */
  private static boolean hasLine(Layer layer, Cluster cluster) {
    return cluster.above(layer).stream().noneMatch(upper -> cluster.lowestOf(upper).equals(layer));
  }

  private static Set<Layer> closure(Cluster cluster, Set<LayerName> names) {
    Set<Layer> layers = new LinkedHashSet<>();
    names.forEach(name -> layers.addAll(cluster.upFrom(cluster.lowestOf(cluster.layer(name)))));
    return layers;
  }
}
