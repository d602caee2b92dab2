package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The removal of a layer from the target of a DRBD resource that stays. Pacemaker would count the
 * missing unit as a failure, and restart the resource's other layers.
 */
public final class TargetRemoval {
  private TargetRemoval() {}

  /**
   * The steps, which precede the destruction of the layer: that may fail, or be interrupted.
   *
   * @param remaining the layers that exist afterwards; several exports share one unit
   */
  public static List<Step> of(Layer layer, Collection<Layer> remaining, Context context) {
    Cluster cluster = context.cluster();
    Optional<String> unit = Units.active(layer, cluster);
    if (unit.isEmpty()
        || remaining.stream().anyMatch(other -> Units.active(other, cluster).equals(unit))) {
      return List.of();
    }
    return cluster.mobility(layer).resource().stream()
        .map(resource -> cluster.groupOf(resource).last())
        .filter(resource -> !context.mayDestroy(resource))
        .map(resource -> Units.target(resource.name()))
        .flatMap(
            target ->
                cluster.nodesOf(layer).stream()
                    .filter(
                        node ->
                            context
                                .facts(node)
                                .flatMap(facts -> facts.file(Units.path(target)).found())
                                .stream()
                                .flatMap(String::lines)
                                .anyMatch(("Wants=" + unit.get())::equals))
                    .map(node -> step(layer, unit.get(), target, node)))
        .toList();
  }

  private static Step step(Layer layer, String unit, String target, NodeName node) {
    return Step.layer(layer.name(), "unlist", node)
        .says("Remove " + unit + " from " + target, "the layer is to be destroyed")
        .mark(PlanSymbol.DESTROY)
        .runs(Command.script(UnitCommands.unlist(unit, target)), UnitCommands.renew(target))
        .build();
  }
}
