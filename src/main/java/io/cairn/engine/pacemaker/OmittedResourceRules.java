package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.OmittedUnitReport;
import io.cairn.contract.OmittedUnitReport.Fault;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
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
   * replica that is not in sync has a finding of its own, and so has the maintenance mode.
   */
  Stream<Finding> noFailover(PacemakerFacts seen) {
    if ((seen.isHeld() && seen.hasLease())
        || !members.nodes().stream().allMatch(node -> seen.sees(node) && !seen.isAside(node))) {
      return Stream.empty();
    }
    return members.nodes().stream()
        .flatMap(
            node ->
                OmittedLayers.activeOn(node, context)
                    .filter(unit -> !OmittedUnitReport.on(node, context).has(Fault.UNSYNCED, unit))
                    .filter(unit -> !isStacked(unit, node) && !seen.isUnmanaged(id(unit)))
                    .flatMap(unit -> noFailover(unit, node).stream()));
  }

  /** A stacked resource has no primitive: it fails over with its lower resource. */
  private boolean isStacked(InstalledUnit resource, NodeName node) {
    return context
        .facts(node)
        .flatMap(facts -> facts.file(Scripts.STACK_AGENT).found())
        .filter(agent -> StackedPairAgent.hasUpper(agent, resource.layer().orElseThrow()))
        .isPresent();
  }

  /** Why an omitted resource may stop if the node goes into standby. */
  Optional<String> standbyObstacle(NodeName node) {
    return SimulatedFailure.of(node, context)
        .flatMap(
            failure ->
                OmittedLayers.activeOn(node, context)
                    .filter(unit -> failure.strands(id(unit)))
                    .findFirst()
                    .map(
                        unit ->
                            (failure.result().isPresent()
                                    ? "%s would stop, because no node but %s may run it"
                                    : "%s might stop, because crm_simulate has failed or timed out on %s")
                                .formatted(unit.words(), node)));
  }

  /** False also on a node without Pacemaker, and for a stacked resource. */
  static boolean isInCib(InstalledUnit resource, NodeName node, Context context) {
    return context
        .facts(node)
        .map(PacemakerFacts::of)
        .filter(it -> it.has(id(resource)))
        .isPresent();
  }

  private static String id(InstalledUnit resource) {
    return CibElement.OURS + resource.layer().orElseThrow();
  }

  private Optional<Finding> noFailover(InstalledUnit resource, NodeName node) {
    return SimulatedFailure.of(node, context)
        .flatMap(failure -> failure.problem(id(resource), resource.layer().orElseThrow()))
        .map(why -> noFailover(resource, node, why));
  }

  private static Finding noFailover(InstalledUnit resource, NodeName node, String why) {
    return Finding.warning(Code.HA_OMITTED_NO_FAILOVER)
        .at(Location.of(node))
        .saw(why, "a start of %s on another node".formatted(resource.layer().orElseThrow()))
        .because(
            "The resource has not been destroyed, so clients may still depend on it. The usual cause is a ban.",
            "Declare the layer again, and 'cairn status' names the cause. To remove a ban, on any node:\n  crm_resource --clear --resource "
                + id(resource));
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
