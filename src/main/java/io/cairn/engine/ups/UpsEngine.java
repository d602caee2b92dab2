package io.cairn.engine.ups;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.NodeState;
import io.cairn.contract.UpsMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for the UPS; it owns no layer. Findings: {@code UPS-xx}. */
public final class UpsEngine implements Engine {
  @Override
  public String name() {
    return "ups";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return config(node, cluster).stream()
        .flatMap(
            config ->
                Stream.concat(
                    Stream.of(UpsFacts.probe(config)),
                    config.files().stream().map(NutConfig::probe)))
        .toList();
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.empty();
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).flatMap(facts -> step(node, facts, context.cluster())).stream()
                .toList());
  }

  private static Optional<Step> step(NodeName node, NodeFacts facts, Cluster cluster) {
    Optional<NutConfig> config = config(node, cluster);
    if (config.isPresent()) {
      return new UpsPlanner(config.get(), facts).install();
    }
    return UpsMarker.isOn(facts) ? Optional.of(UpsPlanner.remove(node)) : Optional.empty();
  }

  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    return config(node, cluster).filter(NutConfig::hasCable).stream()
        .map(
            _ ->
                FirewallPorts.toNodes(
                    PortPurpose.UPS.label(),
                    FirewallPorts.Transport.TCP,
                    NutConfig.PORT,
                    NutConfig.PORT,
                    cluster.nodes().keySet(),
                    cluster))
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return rules(context).map(UpsRules::state).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return rules(context).flatMap(rules -> rules.foreign().stream()).toList();
  }

  private static Stream<UpsRules> rules(Context context) {
    return context.cluster().nodes().keySet().stream()
        .flatMap(node -> config(node, context.cluster()).stream())
        .flatMap(
            config ->
                context.facts(config.node()).map(facts -> new UpsRules(config, facts)).stream());
  }

  private static Optional<NutConfig> config(NodeName node, Cluster cluster) {
    return cluster
        .ups()
        .filter(ups -> ups.shutsDown(node, cluster))
        .map(ups -> new NutConfig(ups, node, cluster));
  }
}
