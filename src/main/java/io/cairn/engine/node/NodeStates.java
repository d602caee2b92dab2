package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.ReleaseMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.SystemFacts;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedSet;

/** The state of a node's system, packages and time, for {@code status}. */
final class NodeStates {
  private NodeStates() {}

  static List<NodeState> of(Context context, NodeName node, NodeNeeds needs) {
    Optional<NodeFacts> facts = context.facts(node);
    if (facts.isEmpty()) {
      return List.of(
          new NodeState(
              node,
              "system",
              Health.UNKNOWN,
              "no answer",
              List.of(
                  Optional.ofNullable(AccessRules.unreachable(context).get(node))
                      .orElseGet(
                          () -> AccessRules.silent(context.cluster(), node, "not probed")))));
    }
    return List.of(
        system(context, node, facts.get(), needs),
        packages(context, node, facts.get(), needs),
        Clocks.of(context)
            .adjustment(node)
            .filter(adjustment -> !adjustment.jump().isZero())
            .map(adjustment -> wrong(node, adjustment))
            .orElseGet(() -> time(node, facts.get())));
  }

  private static NodeState system(
      Context context, NodeName node, NodeFacts facts, NodeNeeds needs) {
    List<Finding> findings = NodeRules.check(context, node, facts, needs);
    SystemFacts system = facts.system();
    String name = system.osRelease().getOrDefault("PRETTY_NAME", system.system());
    List<String> wrong =
        findings.stream()
            .filter(f -> f.severity() == Finding.Severity.ERROR)
            .map(Finding::title)
            .distinct()
            .toList();
    return new NodeState(
        node,
        "system",
        wrong.isEmpty() ? Health.OK : Health.FAILED,
        wrong.isEmpty() ? name + ", kernel " + system.kernel() : String.join("; ", wrong),
        findings);
  }

  private static NodeState packages(
      Context context, NodeName node, NodeFacts facts, NodeNeeds needs) {
    Optional<Finding> upgrade = ReleaseMarker.unfinished(context, node);
    if (upgrade.isPresent()) {
      return new NodeState(
          node, "packages", Health.DEGRADED, "unfinished release upgrade", List.of(upgrade.get()));
    }
    SequencedSet<String> missing = needs.missing(context.cluster(), node, facts);
    CloudKernel kernel = new CloudKernel(node, facts);
    if (kernel.isToBeReplaced()) {
      missing.add(kernel.standardPackage());
    }
    return new NodeState(
        node,
        "packages",
        missing.isEmpty() ? Health.OK : Health.ABSENT,
        missing.isEmpty() ? "all installed" : "missing: " + String.join(", ", missing),
        List.of());
  }

  private static NodeState wrong(NodeName node, Clocks.Adjustment adjustment) {
    return new NodeState(
        node,
        "time",
        Health.DEGRADED,
        "the clock is "
            + ClockRules.seconds(adjustment.jump().abs())
            + (adjustment.jump().isNegative() ? " s fast" : " s slow"),
        List.of());
  }

  private static NodeState time(NodeName node, NodeFacts facts) {
    TimeFacts time = TimeFacts.read(facts);
    return switch (time.keeper(facts)) {
      case TimeFacts.Keeper.Other(var service) when TimeFacts.awaitsTimesyncd(facts) ->
          new NodeState(
              node, "time", Health.OK, service + " has reached no time server", List.of());
      case TimeFacts.Keeper.Other(var service) ->
          new NodeState(node, "time", Health.OK, "synchronized by " + service, List.of());
      case TimeFacts.Keeper.Chrony _ ->
          time.tracking()
              .filter(_ -> time.isActive("chrony"))
              .map(tracking -> chrony(node, tracking))
              .orElse(new NodeState(node, "time", Health.ABSENT, "no time service", List.of()));
    };
  }

  private static NodeState chrony(NodeName node, TimeFacts.Tracking tracking) {
    return tracking.synchronised()
        ? new NodeState(
            node,
            "time",
            Health.OK,
            "chrony follows %s, offset %s"
                .formatted(source(tracking), shown(tracking.correction())),
            List.of())
        : new NodeState(
            node, "time", Health.BUSY, "chrony is looking for a time source", List.of());
  }

  private static String source(TimeFacts.Tracking tracking) {
    return tracking.isAlone() ? "its local clock, like the other nodes" : tracking.source();
  }

  private static String shown(Duration offset) {
    return String.format(Locale.ROOT, "%.3f ms", offset.abs().toNanos() / 1e6);
  }
}
