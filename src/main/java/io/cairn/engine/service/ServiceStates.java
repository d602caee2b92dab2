package io.cairn.engine.service;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a service on its nodes, and the problems that would keep it from running on another
 * node.
 */
record ServiceStates(Service layer, Context context) {
  List<LayerState> all() {
    List<Finding> findings = findings();
    return context.cluster().nodesOf(layer).stream()
        .map(
            node ->
                on(
                    node,
                    Stream.of(
                            findings.stream().filter(finding -> finding.location().isOn(node)),
                            new PostgresqlClusters(layer, context).finding(node).stream(),
                            new MajorVersions(layer, context).finding(node).stream(),
                            new MajorVersions(layer, context).crashRecovery(node).stream(),
                            new PortConflict(layer, context).finding(node).stream(),
                            new Certificates(layer, context).finding(node).stream())
                        .flatMap(found -> found)
                        .toList()))
        .toList();
  }

  private LayerState on(NodeName node, List<Finding> findings) {
    Optional<NodeFacts> facts = context.facts(node);
    if (facts.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer", findings);
    }
    ServiceFacts seen = ServiceFacts.of(layer, facts.get());
    boolean isWanted = context.activeOn(layer).contains(node);
    if (seen.isUp()) {
      if (!isWanted) {
        return state(
            node,
            Health.FAILED,
            Activity.inUse("running"),
            resting(node).orElse("but its data is active on another node"),
            findings);
      }
      return switch (seen.ready().kind()) {
        case ANSWERS -> running(node, findings);
        case STARTING ->
            state(
                node,
                Health.BUSY,
                Activity.inUse("starting"),
                seen.ready().withReason(layer.unit()),
                findings);
        case NO_ANSWER ->
            state(
                node,
                Health.FAILED,
                Activity.inUse("silent"),
                seen.ready().withReason("the service runs, but does not answer"),
                findings);
      };
    }
    if (!seen.missing().isEmpty()) {
      return state(node, Health.ABSENT, Activity.ABSENT, "not installed", findings);
    }
    if (!isWanted) {
      return facts.get().file(ServiceUnit.path(layer)).isMissing()
          ? state(
              node,
              Health.ABSENT,
              Activity.idle("not prepared"),
              "the unit lacks Cairn's drop-in",
              findings)
          : state(
              node,
              findings.isEmpty() ? Health.OK : Health.DEGRADED,
              Activity.STANDBY,
              layer.unit(),
              findings);
    }
    if (context.isAdopting() && seen.unitState().equals("inactive")) {
      return state(
          node,
          Health.ABSENT,
          Activity.idle("not handed over"),
          "a resource agent may run the service without its unit",
          findings);
    }
    return switch (seen.unitState()) {
      case "activating", "reloading" ->
          state(node, Health.BUSY, Activity.inUse("starting"), layer.unit(), findings);
      case "failed" ->
          state(
              node,
              Health.FAILED,
              Activity.idle("failed"),
              "the unit failed: " + seen.result(),
              findings);
      default ->
          state(
              node, Health.FAILED, Activity.idle("stopped"), "the service does not run", findings);
    };
  }

  private LayerState running(NodeName node, List<Finding> findings) {
    Optional<Finding> unreachable = new Listeners(layer, context.cluster()).finding(node, context);
    return state(
        node,
        unreachable.isPresent() ? Health.DEGRADED : Health.OK,
        Activity.inUse("running"),
        unreachable.isPresent() ? "listens on loopback only" : layer.unit(),
        Stream.concat(findings.stream(), unreachable.stream()).toList());
  }

  private Optional<String> resting(NodeName node) {
    return context.yieldsTo(layer, node).map(first -> "yields to " + first);
  }

  private LayerState state(
      NodeName node, Health health, Activity activity, String detail, List<Finding> findings) {
    List<Finding> misplaced = new DataRules(layer, context).faults(node);
    List<Finding> locales = new PostgresqlLocales(layer, context).finding(node).stream().toList();
    List<Finding> all =
        Stream.of(findings, misplaced, locales, new Drift(layer, context).findings(node))
            .flatMap(List::stream)
            .toList();
    if (health == Health.OK && !misplaced.isEmpty()) {
      String problem =
          misplaced.getFirst().is(Code.SERVICE_OTHER_DATA)
              ? "would serve other data"
              : "has unreplicated data";
      return new LayerState(
          layer.name(), node, Health.DEGRADED, activity, problem, Optional.empty(), all);
    }
    if (health == Health.OK && !locales.isEmpty()) {
      return new LayerState(
          layer.name(), node, Health.DEGRADED, activity, "lacks a locale", Optional.empty(), all);
    }
    return new LayerState(layer.name(), node, health, activity, detail, Optional.empty(), all);
  }

  List<Finding> findings() {
    return new IdRules(Accounts.of(layer, context), context).findings();
  }
}
