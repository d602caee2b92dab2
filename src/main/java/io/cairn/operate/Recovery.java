package io.cairn.operate;

import io.cairn.engine.Context;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.step.Step;
import io.cairn.graph.Layer;
import io.cairn.graph.NodeName;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
    for (Layer.Drbd resource : resources(context, node)) {
      plan = both(plan, Plan.of(DRBD.rejoin(resource, node, context)));
    }
    return plan;
  }

  /** The resources that prefer that node, but are active elsewhere. */
  public static List<Layer.Drbd> awayFromHome(Context context, NodeName node) {
    return resources(context, node).stream()
        .filter(resource -> resource.prefer().equals(Optional.of(node)))
        .filter(resource -> !context.activeOn(resource).contains(node))
        .toList();
  }

  /** The resources that are active on that node. */
  public static List<Layer.Drbd> inUse(Context context, NodeName node) {
    return resources(context, node).stream()
        .filter(resource -> ResourceRelocation.primaries(context, resource).contains(node))
        .toList();
  }

  private static List<Layer.Drbd> resources(Context context, NodeName node) {
    List<Layer.Drbd> resources = new ArrayList<>();
    for (Layer layer : context.cluster().layers().values()) {
      if (layer instanceof Layer.Drbd drbd && context.cluster().nodesOf(drbd).contains(node)) {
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
  public static Optional<SplitBrain> splitBrain(Context context, Layer.Drbd resource) {
    return DRBD.splitBrain(resource, context);
  }

  /** Discards the other side's changes since the split, after stopping everything there. */
  public static Plan resolve(
      Context context, SplitBrain split, Layer.Drbd resource, NodeName keep) {
    List<Step> stops = new ArrayList<>();
    for (NodeName node : context.cluster().nodesOf(resource)) {
      boolean isPrimary = split.on(node).filter(side -> side.role().equals("Primary")).isPresent();
      if (!node.equals(keep) && isPrimary) {
        for (Layer layer : context.cluster().upFrom(resource).reversed()) {
          if (!layer.equals(resource)) {
            stops.addAll(context.stop(layer, node));
          }
        }
      }
    }
    return Plan.of(stops).then(Plan.of(DRBD.resolve(resource, split, keep, context)));
  }

  /** Compares both replicas block by block. */
  public static Plan verify(Context context, Layer.Drbd resource) {
    return Plan.of(DRBD.verify(resource, context));
  }
}
