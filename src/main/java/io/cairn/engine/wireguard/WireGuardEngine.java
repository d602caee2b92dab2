package io.cairn.engine.wireguard;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.NodeState;
import io.cairn.contract.TunnelMarker;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for WireGuard networks; it owns no layer. Findings: {@code WG-xx}. */
public final class WireGuardEngine implements Engine {
  @Override
  public String name() {
    return "wireguard";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return TunnelConfig.on(node, cluster).stream()
        .flatMap(config -> TunnelFacts.probes(config).stream())
        .toList();
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.empty();
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node -> Stream.concat(declared(node, context), undeclared(node, context)).toList());
  }

  private static Stream<Step> declared(NodeName node, Context context) {
    return surveyed(TunnelConfig.on(node, context.cluster()), context).stream()
        .flatMap(
            seen ->
                new TunnelPlanner(seen, surveyed(seen.config().peers(), context)).steps().stream());
  }

  private static List<TunnelFacts> surveyed(List<TunnelConfig> configs, Context context) {
    return configs.stream().flatMap(config -> TunnelFacts.of(config, context).stream()).toList();
  }

  private static Stream<Step> undeclared(NodeName node, Context context) {
    List<InterfaceName> declared =
        TunnelConfig.on(node, context.cluster()).stream().map(TunnelConfig::device).toList();
    return context.facts(node).stream()
        .flatMap(facts -> TunnelMarker.on(facts).stream())
        .filter(device -> !declared.contains(device))
        .map(device -> TunnelRemoval.step(new TunnelPaths(device), node, context.cluster()));
  }

  /**
   * Open to all: NAT may change a peer's source, and WireGuard answers only those with a known key.
   */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    return TunnelConfig.on(node, context.cluster()).stream()
        .map(
            config ->
                FirewallPorts.toAll(
                    PortPurpose.WIREGUARD.label(), FirewallPorts.Transport.UDP, config.port()))
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return rules(context).map(TunnelRules::state).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return rules(context).flatMap(rules -> rules.refusal().stream()).toList();
  }

  private static Stream<TunnelRules> rules(Context context) {
    return context.cluster().nodes().keySet().stream()
        .filter(node -> context.facts(node).isPresent())
        .flatMap(node -> TunnelConfig.on(node, context.cluster()).stream())
        .map(config -> new TunnelRules(config, context));
  }
}
