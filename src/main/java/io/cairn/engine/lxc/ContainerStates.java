package io.cairn.engine.lxc;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.MemoryBudget;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.snapshot.SnapshotTimers;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The state of a container on a node, for {@code status}. */
final class ContainerStates {
  private final Lxc layer;
  private final Context context;
  private final List<Finding> findings;

  ContainerStates(Lxc layer, Context context) {
    this.layer = layer;
    this.context = context;
    this.findings = LxcRules.of(layer, context);
  }

  List<LayerState> all() {
    return context.cluster().nodesOf(layer).stream().map(this::on).toList();
  }

  private LayerState on(NodeName node) {
    Optional<NodeFacts> facts = context.facts(node);
    if (facts.isEmpty()) {
      return state(node, Health.UNKNOWN, Activity.UNKNOWN, "the node does not answer");
    }
    ContainerFacts seen = ContainerFacts.of(layer, node, context, facts.get());
    return seen.isUp() ? up(node, seen, facts.get()) : down(node, seen, facts.get());
  }

  private LayerState up(NodeName node, ContainerFacts seen, NodeFacts facts) {
    List<Finding> snapshots = SnapshotTimers.of(facts).failures(layer, node);
    boolean isWell = seen.isRunning() && seen.unitState().equals("active") && snapshots.isEmpty();
    Health health =
        switch (seen.ready().kind()) {
          case ANSWERS -> isWell ? Health.OK : Health.DEGRADED;
          case STARTING -> isWell ? Health.BUSY : Health.DEGRADED;
          case NO_ANSWER -> Health.FAILED;
        };
    Optional<LayerState.Fill> memory =
        seen.memory()
            .flatMap(used -> layer.memory().map(limit -> new LayerState.Fill(used, limit)));
    StringBuilder detail = new StringBuilder(String.join(", ", seen.addresses()));
    seen.memory()
        .ifPresent(
            used -> detail.append(detail.isEmpty() ? "" : ", ").append(used).append(" of memory"));
    if (!seen.unitState().equals("active")) {
      detail.append(", not started by its unit");
    }
    detail.append(
        switch (seen.ready().kind()) {
          case ANSWERS -> "";
          case STARTING -> seen.ready().withReason(", starting");
          case NO_ANSWER -> seen.ready().withReason(", running but not responding");
        });
    List<Finding> wrong = at(node);
    return new LayerState(
        layer.name(),
        node,
        hasError(wrong) ? Health.FAILED : health,
        seen.state()
            .map(word -> Activity.inUse(word.toLowerCase(Locale.ROOT)))
            .orElse(Activity.UNKNOWN),
        detail.toString(),
        memory.filter(_ -> facts.system().memoryBytes() > 0),
        Stream.concat(wrong.stream(), snapshots.stream()).toList());
  }

  private LayerState down(NodeName node, ContainerFacts seen, NodeFacts facts) {
    boolean wanted = context.activeOn(layer).contains(node);
    String place = ContainerPaths.of(layer, context.cluster()).home();
    if (hasError(at(node))) {
      return state(node, Health.FAILED, Activity.idle("stopped"), place);
    }
    if (!wanted) {
      return facts.file(Units.path(ContainerUnit.name(layer))).isMissing()
          ? state(
              node,
              Health.ABSENT,
              Activity.idle("not prepared"),
              "its systemd unit is not installed")
          : state(node, Health.OK, Activity.STANDBY, resting(node).orElse(place));
    }
    if (seen.root() == ContainerFacts.Root.WHOLE
        && new MemoryBudget(node, context).keepsOff(layer)) {
      return state(node, Health.FAILED, Activity.idle("stopped"), "too little memory is left");
    }
    return switch (seen.root()) {
      case ABSENT -> state(node, Health.ABSENT, Activity.ABSENT, "not created yet");
      case UNKNOWN ->
          state(node, Health.ABSENT, Activity.idle("stopped"), "its file system is not mounted");
      case WHOLE, RESTORED, TO_CLEAR, LOST ->
          state(
              node,
              Health.FAILED,
              Activity.idle("stopped"),
              seen.unitResult().isEmpty() || seen.unitResult().equals("success")
                  ? "not running"
                  : "its unit failed: " + seen.unitResult());
    };
  }

  private static boolean hasError(List<Finding> findings) {
    return findings.stream().anyMatch(f -> f.severity() == Finding.Severity.ERROR);
  }

  private List<Finding> at(NodeName node) {
    return findings.stream().filter(finding -> !finding.location().excludes(node)).toList();
  }

  private Optional<String> resting(NodeName node) {
    return context.yieldsTo(layer, node).map(first -> "yields to " + first);
  }

  private LayerState state(NodeName node, Health health, Activity activity, String detail) {
    return new LayerState(layer.name(), node, health, activity, detail, Optional.empty(), at(node));
  }
}
