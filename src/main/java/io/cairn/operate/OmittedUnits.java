package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The steps that take the {@link OmittedLayers} over a DRBD resource along to another node. */
record OmittedUnits(Drbd resource, Context context) {
  Plan stop(NodeName node) {
    return step("stop", "Stop", node)
        .map(step -> step.effect(Effect.DISRUPTIVE))
        .map(OmittedUnits::plan)
        .orElse(Plan.EMPTY);
  }

  Plan start(NodeName node) {
    return step("start", "Start", node).map(OmittedUnits::plan).orElse(Plan.EMPTY);
  }

  /** A replaced node has only the declared layers. */
  Optional<Finding> missing(NodeName from, NodeName to) {
    return on(from).units().stream()
        .filter(unit -> context.facts(to).isPresent() && !on(to).hasUnit(unit.name()))
        .findFirst()
        .map(
            unit ->
                OmittedLayers.refusal(
                    from,
                    unit,
                    "The layer is neither in the cluster file nor installed on "
                        + to
                        + ", so the move would end it."));
  }

  private OmittedLayers on(NodeName node) {
    return OmittedLayers.on(node, context).over(resource.name().text());
  }

  private static Plan plan(Step.Builder step) {
    return Plan.of(List.of(step.build()));
  }

  /**
   * The units have their own order. An omitted resource that is stacked on this one is never
   * promoted.
   */
  private Optional<Step.Builder> step(String verb, String word, NodeName node) {
    List<String> units = on(node).units().stream().map(InstalledUnit::name).toList();
    return units.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Step.layer(resource.name(), verb + "-omitted", node)
                .says(
                    word + " " + String.join(", ", units),
                    "not in the cluster file, but over " + resource.name())
                .mark(PlanSymbol.CHANGE)
                .runs(
                    new Command.Exec(
                        Stream.concat(Stream.of("systemctl", verb, "--"), units.stream())
                            .toList())));
  }
}
