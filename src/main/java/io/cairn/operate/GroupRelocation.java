package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.LayerState;
import io.cairn.graph.Drbd;
import io.cairn.graph.DrbdGroup;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;

/** The relocation of resources that move together. */
final class GroupRelocation {
  private GroupRelocation() {}

  /**
   * The relocations of the members that are primary on another node. If some are on the target
   * already, only running layers move: 'apply' refuses a split group, so the others may not exist.
   */
  static List<ResourceRelocation> to(Context context, DrbdGroup group, NodeName to) {
    boolean isSplit =
        group.members().stream()
            .anyMatch(member -> ResourceRelocation.primaries(context, member).contains(to));
    return group.members().stream()
        .flatMap(
            member ->
                ResourceRelocation.primaries(context, member).stream()
                    .filter(from -> !from.equals(to))
                    .map(
                        from ->
                            new ResourceRelocation(
                                member,
                                from,
                                to,
                                context.cluster().upFrom(member).stream()
                                    .filter(layer -> !isSplit || isInUse(layer, from, context))
                                    .toList())))
        .toList();
  }

  static boolean isInUse(Layer layer, NodeName node, Context context) {
    return context.engines().of(layer).states(context).stream()
        .filter(state -> state.layer().equals(layer.name()) && state.node().equals(node))
        .anyMatch(LayerState::isInUse);
  }

  /**
   * Stops all upper layers, demotes all resources, promotes them on the target, and only then
   * starts the layers. So an interruption never leaves primaries on both nodes.
   */
  static Plan walk(Context context, List<ResourceRelocation> shifts) {
    NodeName from = shifts.getFirst().from();
    NodeName to = shifts.getFirst().to();
    List<Layer> upper =
        context.cluster().bottomUp().stream()
            .filter(layer -> !(layer instanceof Drbd))
            .filter(layer -> shifts.stream().anyMatch(shift -> shift.layers().contains(layer)))
            .toList();
    Plan plan = ResourceRelocation.stops(context, upper, from);
    for (ResourceRelocation shift : shifts.reversed()) {
      plan = plan.then(Plan.of(context.stop(shift.resource(), from)));
    }
    for (ResourceRelocation shift : shifts) {
      plan = plan.then(Plan.of(context.start(shift.resource(), to)));
    }
    return plan.then(Plan.of(ResourceRelocation.starts(context, upper, to)));
  }
}
