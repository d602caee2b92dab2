package io.cairn.engine.pacemaker;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.engine.OmittedLayers;
import io.cairn.engine.OmittedUnitReport;
import io.cairn.engine.OmittedUnitReport.Fault;
import io.cairn.engine.fact.InstalledUnit;
import io.cairn.engine.fact.NodeFacts;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The omitted resources that a change of the cluster stack, or a failure, would stop. */
record OmittedResourceRules(Context context, Members members) {
  List<Finding> all() {
    return members.nodes().stream()
        .flatMap(
            node ->
                OmittedLayers.on(node, context)
                    .resources()
                    .flatMap(
                        unit ->
                            harm(unit.layer().orElseThrow(), context.facts(node).orElseThrow())
                                .map(why -> OmittedLayers.refusal(node, unit, why))
                                .stream()))
        .toList();
  }

  /**
   * The scheduler's verdict, as {@link PlacementRules#noFailover} has it for a declared resource. A
   * replica that is not in sync has a finding of its own.
   */
  Stream<Finding> noFailover(PacemakerFacts seen) {
    if (seen.isHeld()
        || !members.nodes().stream().allMatch(node -> seen.sees(node) && !seen.isAside(node))) {
      return Stream.empty();
    }
    return members.nodes().stream()
        .flatMap(
            node ->
                strandedOn(node)
                    .filter(unit -> !OmittedUnitReport.on(node, context).has(Fault.UNSYNCED, unit))
                    .map(unit -> stranded(unit.layer().orElseThrow(), node)));
  }

  /** The omitted resources that are active on the node, and would start nowhere else. */
  Stream<InstalledUnit> strandedOn(NodeName node) {
    return OmittedLayers.on(node, context)
        .resources()
        .filter(unit -> !OmittedUnitReport.on(node, context).has(Fault.INACTIVE, unit))
        .filter(unit -> isStranded(CibElement.OURS + unit.layer().orElseThrow(), node));
  }

  /** Of a group of resources, only one is in the CIB. */
  private boolean isStranded(String id, NodeName node) {
    return context.facts(node).map(PacemakerFacts::of).filter(seen -> seen.has(id)).isPresent()
        && SimulatedFailure.of(node, context)
            .filter(failure -> failure.result().isPresent() && failure.strands(id))
            .isPresent();
  }

  private static Finding stranded(String resource, NodeName node) {
    return Finding.warning(Code.HA_OMITTED_NO_FAILOVER)
        .at(Location.of(node))
        .saw(
            "if %s failed now, no other node would run %s".formatted(node, resource),
            "a start on another node")
        .because(
            "The resource has not been destroyed, so clients may still depend on it. The usual cause is a ban.",
            "Declare the layer again, and 'cairn status' names the cause. To remove a ban, on any node:\n  crm_resource --clear --resource "
                + CibElement.OURS
                + resource);
  }

  private Optional<String> harm(String resource, NodeFacts facts) {
    if (facts
        .file(Scripts.STACK_AGENT)
        .found()
        .filter(agent -> StackedPairAgent.delegates(agent, resource))
        .isPresent()) {
      return Optional.of(
          "Without the layer, the resource agent would not start the resource that has the third replica.");
    }
    return PacemakerFacts.of(facts).has(CibElement.OURS + resource)
            && new RollingRestart(context, members).leaveCluster()
        ? Optional.of(
            "The plan restarts Pacemaker, and keeps only the declared resources running meanwhile.")
        : Optional.empty();
  }
}
