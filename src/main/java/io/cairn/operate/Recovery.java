package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The recovery operations: rejoining a repaired node, resolving a split brain, and verifying
 * replicas.
 */
public final class Recovery {
  private static final DrbdEngine DRBD = new DrbdEngine();

  private Recovery() {}

  /**
   * Connects every resource of the returned node, waits for its resync, and corrects which node
   * starts it at boot.
   */
  public static Plan rejoin(Context context, NodeName node) {
    Plan plan = Plan.EMPTY;
    for (Drbd resource : resources(context, node)) {
      plan = both(plan, Plan.of(DRBD.rejoin(resource, node, context)));
    }
    return plan;
  }

  /** The resources that prefer that node, but are active elsewhere; one for each group. */
  public static List<Drbd> awayFromHome(Context context, NodeName node) {
    return resources(context, node).stream()
        .filter(resource -> resource.prefer().equals(Optional.of(node)))
        .map(context.cluster()::groupOf)
        .distinct()
        .flatMap(
            group ->
                group.members().stream()
                    .filter(member -> !context.activeOn(member).contains(node))
                    .limit(1))
        .toList();
  }

  /** The resources that are active on that node, and have a peer. */
  public static List<Drbd> inUse(Context context, NodeName node) {
    return resources(context, node).stream()
        .filter(resource -> ResourceRelocation.primaries(context, resource).contains(node))
        .toList();
  }

  /** The resources that the node shares with a peer. */
  public static List<Drbd> resources(Context context, NodeName node) {
    List<Drbd> resources = new ArrayList<>();
    for (Layer layer : context.cluster().layers().values()) {
      if (layer instanceof Drbd drbd
          && context.cluster().nodesOf(drbd).contains(node)
          && !context.cluster().isSingle(drbd)) {
        resources.add(drbd);
      }
    }
    return resources;
  }

  private static Plan both(Plan one, Plan other) {
    List<Step> steps = new ArrayList<>(one.steps());
    steps.addAll(other.steps());
    return Plan.of(steps);
  }

  /** The evidence of a split brain; empty if there is none. */
  public static Optional<SplitBrain> splitBrain(Context context, Drbd resource) {
    return DRBD.splitBrain(resource, context);
  }

  /** The split brains of the resources that move together with that one, itself included. */
  public static SequencedMap<Drbd, SplitBrain> splitBrains(Context context, Drbd resource) {
    SequencedMap<Drbd, SplitBrain> splits = new LinkedHashMap<>();
    for (Drbd member : context.cluster().groupOf(resource).members()) {
      splitBrain(context, member).ifPresent(split -> splits.put(member, split));
    }
    return splits;
  }

  /**
   * Discards the other side's changes since the split, after stopping everything there.
   *
   * @param splits of the resources of one group
   */
  public static Plan resolve(
      Context context, SequencedMap<Drbd, SplitBrain> splits, NodeName keep) {
    Cluster cluster = context.cluster();
    Plan plan = Plan.EMPTY;
    for (NodeName node : cluster.nodesOf(splits.firstEntry().getKey())) {
      Set<Layer> upper = new HashSet<>();
      splits.forEach(
          (resource, split) -> {
            if (!node.equals(keep)
                && split.on(node).filter(SplitBrain.Side::isPrimary).isPresent()) {
              upper.addAll(cluster.upFrom(resource));
            }
          });
      for (Drbd resource : splits.keySet()) {
        if (upper.remove(resource)) {
          plan = plan.then(new OmittedUnits(resource, context).stop(node));
        }
      }
      plan =
          plan.then(
              ResourceRelocation.stops(
                  context, cluster.bottomUp().stream().filter(upper::contains).toList(), node));
    }
    List<Step> steps = new ArrayList<>();
    splits.forEach((resource, split) -> steps.addAll(DRBD.resolve(resource, split, keep, context)));
    return plan.then(Plan.of(steps));
  }

  /** Compares both replicas block by block. */
  public static Plan verify(Context context, Drbd resource) {
    return Plan.of(DRBD.verify(resource, context));
  }
}
