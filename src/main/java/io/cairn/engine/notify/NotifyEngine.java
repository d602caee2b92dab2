package io.cairn.engine.notify;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for alerts; it owns no layer. Findings: {@code NOTIFY-xx}. */
public final class NotifyEngine implements Engine {
  @Override
  public String name() {
    return "notify";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return Watcher.runsOn(node, cluster)
        ? List.of(
            NotifyFacts.probe(),
            Probe.file(WatcherSettings.PATH),
            Probe.file(Watcher.SCRIPT),
            Probe.file(Units.path(Watcher.UNIT)))
        : List.of();
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.empty();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>(WebhookSecret.copies(context));
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .flatMap(facts -> new NotifyPlanner(node, facts, context).step())
          .ifPresent(steps::add);
    }
    return List.copyOf(steps);
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return rules(context).map(NotifyRules::state).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return rules(context).flatMap(rules -> rules.missingMailer().stream()).toList();
  }

  private static Stream<NotifyRules> rules(Context context) {
    return context.cluster().notifications().stream()
        .flatMap(
            receivers ->
                Watcher.nodes(context.cluster()).stream()
                    .flatMap(
                        node ->
                            context.facts(node).stream()
                                .map(facts -> new NotifyRules(receivers, node, facts))));
  }
}
