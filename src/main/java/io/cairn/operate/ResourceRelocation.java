package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.LayerState;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.Quiescable;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.StepRole;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The relocation of one resource to another node, with the layers over it up to the next resource.
 *
 * @param layers the layers that move with the resource, bottom up
 */
public record ResourceRelocation(Drbd resource, NodeName from, NodeName to, List<Layer> layers) {
  public ResourceRelocation {
    layers = List.copyOf(layers);
  }

  ResourceRelocation back() {
    return new ResourceRelocation(resource, to, from, layers);
  }

  /**
   * The relocations that make the resource active on that node, lowest first. They include each
   * resource below it there, and each resource over those that is active on the node being left.
   * Empty if all are there already.
   */
  static List<ResourceRelocation> to(Context context, Drbd base, NodeName to) {
    Cluster cluster = context.cluster();
    if (cluster.groupOf(base).hasSeveral()) {
      return GroupRelocation.to(context, cluster.groupOf(base), to);
    }
    Set<ResourceRelocation> shifts = new LinkedHashSet<>();
    for (Layer layer : cluster.downFrom(base)) {
      if (layer instanceof Drbd drbd && cluster.nodesOf(drbd).contains(to)) {
        from(context, drbd)
            .filter(from -> !from.equals(to))
            .ifPresent(
                from ->
                    shifts.add(new ResourceRelocation(drbd, from, to, cluster.movingWith(drbd))));
      }
    }
    for (ResourceRelocation lower : List.copyOf(shifts)) {
      for (Layer layer : cluster.upFrom(lower.resource())) {
        if (layer instanceof Drbd drbd && from(context, drbd).equals(Optional.of(lower.from()))) {
          shifts.add(new ResourceRelocation(drbd, lower.from(), to, cluster.movingWith(drbd)));
        }
      }
    }
    return cluster.bottomUp().stream()
        .flatMap(layer -> shifts.stream().filter(shift -> shift.resource().equals(layer)))
        .toList();
  }

  private static Optional<NodeName> from(Context context, Drbd resource) {
    return primaries(context, resource).stream().findFirst();
  }

  /** The nodes on which the resource is primary, as far as they answered. */
  static List<NodeName> primaries(Context context, Drbd resource) {
    return context.engines().of(resource).states(context).stream()
        .filter(state -> state.layer().equals(resource.name()) && state.isInUse())
        .map(LayerState::node)
        .toList();
  }

  /** Writes out the dirty cache, which the unmount would otherwise do while clients wait. */
  static Plan flush(Context context, List<ResourceRelocation> shifts) {
    return Plan.of(
        shifts.stream()
            .flatMap(
                shift ->
                    shift.layers().stream()
                        .flatMap(layer -> flush(context, layer, shift.from()).stream()))
            .distinct()
            .toList());
  }

  /** A write error that the flush reports (syncfs(2)) may be the very reason for the move. */
  private static Optional<Step> flush(Context context, Layer layer, NodeName node) {
    return context
        .engines()
        .of(layer, Quiescable.class)
        .flatMap(engine -> engine.quiesceHooks(layer, node, context))
        .filter(hooks -> !hooks.prepare().isEmpty())
        .map(
            hooks ->
                Step.layer(layer.name(), "flush", node)
                    .role(StepRole.FLUSHES_CACHE)
                    .says("Write out the dirty cache", "that shortens the downtime")
                    .mark(PlanSymbol.CHANGE)
                    .runs(Command.script(hooks.prepare() + " || true"))
                    .build());
  }

  /** Stops the layers top down on the source node, then starts them bottom up on the target. */
  static Plan walk(Context context, List<ResourceRelocation> shifts) {
    Plan plan = Plan.EMPTY;
    for (ResourceRelocation shift : shifts) {
      plan = plan.then(yielding(context, shift.resource(), shift.to()));
    }
    for (ResourceRelocation shift : shifts) {
      plan = plan.then(new OmittedUnits(shift.resource(), context).stop(shift.from()));
    }
    plan =
        plan.then(
            context.cluster().groupOf(shifts.getFirst().resource()).hasSeveral()
                ? GroupRelocation.walk(context, shifts)
                : walkStacked(context, shifts));
    for (ResourceRelocation shift : shifts) {
      plan = plan.then(new OmittedUnits(shift.resource(), context).start(shift.to()));
    }
    return plan;
  }

  private static Plan walkStacked(Context context, List<ResourceRelocation> shifts) {
    Plan plan = Plan.EMPTY;
    for (ResourceRelocation shift : shifts.reversed()) {
      plan = plan.then(stops(context, shift.layers(), shift.from()));
    }
    for (ResourceRelocation shift : shifts) {
      plan = plan.then(Plan.of(starts(context, shift.layers(), shift.to())));
    }
    return plan;
  }

  /** Stops the layers, which are given bottom up. */
  static Plan stops(Context context, List<Layer> layers, NodeName node) {
    List<Step> steps = new ArrayList<>();
    for (Layer layer : layers.reversed()) {
      steps.addAll(context.stop(layer, node));
    }
    return Plan.of(steps);
  }

  /** The layers to start: those that have memory, and do not yield to something active there. */
  static List<Step> starts(Context context, List<Layer> layers, NodeName node) {
    return layers.stream()
        .filter(layer -> context.yieldsTo(layer, node).isEmpty())
        .filter(layer -> !new MemoryBudget(node, context).keepsOff(layer))
        .flatMap(layer -> context.start(layer, node).stream())
        .toList();
  }

  /** Stops the layers that yield to the resource on the node where it becomes active. */
  static Plan yielding(Context context, Drbd resource, NodeName node) {
    return Plan.of(
        context.cluster().yieldingTo(resource, node).stream()
            .filter(layer -> context.activeOn(layer).contains(node))
            .flatMap(layer -> context.stop(layer, node).stream())
            .toList());
  }

  /**
   * Starts the layers that have yielded to a move in vain. Otherwise only the demotion of the
   * resource does that, and the move may have failed before the promotion.
   */
  static Plan unyield(Cluster cluster, List<ResourceRelocation> shifts, Plan move) {
    List<Step> steps = new ArrayList<>();
    for (ResourceRelocation shift : shifts) {
      for (Layer layer : cluster.yieldingTo(shift.resource(), shift.to()).reversed()) {
        Condition stopped = Condition.stopped(layer.name(), shift.to());
        if (move.steps().stream().anyMatch(step -> step.provides().contains(stopped))) {
          steps.add(
              Step.layer(layer.name(), "unyield", shift.to())
                  .says("Start " + layer.name() + " again", "the move is rolled back")
                  .mark(PlanSymbol.CHANGE)
                  .runs(
                      Command.script(
                          "! systemctl --quiet is-active -- %s || systemctl start --no-block -- %s"
                              .formatted(
                                  Shell.quote(Units.below(layer, cluster).orElseThrow()),
                                  Shell.quote(Units.active(layer, cluster).orElseThrow()))))
                  .build());
        }
      }
    }
    return Plan.of(steps);
  }
}
