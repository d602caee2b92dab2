package io.cairn.engine.node;

import io.cairn.contract.Alerting;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.NewerScripts;
import io.cairn.contract.NodeState;
import io.cairn.contract.ReleaseMarker;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.PortPurpose;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine for the packages, host names and time of every node; owns no layer.
 *
 * <p>Provides {@code packages}, {@code hosts} and {@code time} of each node. Findings: {@code
 * NODE-xx}.
 */
public final class NodeEngine implements Alerting, FailbackCheck.Source {
  private final NodeNeeds needs;
  private final NodeProbes.Scope scope;

  /** Takes the engines whose layers need packages or kernel modules. */
  NodeEngine(List<Engine> others) {
    this(new NodeNeeds(others), NodeProbes.Scope.FULL);
  }

  private NodeEngine(NodeNeeds needs, NodeProbes.Scope scope) {
    this.needs = needs;
    this.scope = scope;
  }

  /** This engine, followed by the engines whose requirements it installs. */
  public static List<Engine> before(List<Engine> others) {
    return Stream.concat(Stream.of(new NodeEngine(others)), others.stream()).toList();
  }

  @Override
  public String name() {
    return "node";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return NodeProbes.of(cluster, node, needs, scope);
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.of(new NodeEngine(needs, NodeProbes.Scope.SHORT));
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(
              facts -> {
                steps.addAll(
                    new CloudKernel(node, facts).plan(needs.modules(context.cluster(), node)));
                steps.addAll(PackagePlanner.plan(context, node, facts, needs));
                steps.addAll(HostsPlanner.plan(context, node, facts));
                steps.addAll(TimePlanner.plan(context, node, facts));
                AdmissionScript.on(node, context.cluster())
                    .flatMap(script -> script.step(facts))
                    .ifPresent(steps::add);
              });
    }
    return List.copyOf(steps);
  }

  /** The nodes use each other as NTP servers when no other source answers. */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    Cluster cluster = context.cluster();
    return List.of(
        FirewallPorts.toNodes(
            PortPurpose.TIME.label(),
            FirewallPorts.Transport.UDP,
            123,
            123,
            cluster.nodes().keySet(),
            cluster));
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return context.cluster().nodes().keySet().stream()
        .flatMap(
            node ->
                Stream.concat(
                    NodeStates.of(context, node, needs).stream(),
                    Stream.of(
                            StartNeeds.state(node, context),
                            new OmittedLayerHealth(node, context).state())
                        .flatMap(Optional::stream)))
        .toList();
  }

  @Override
  public List<Alert> alerts(NodeName node, Cluster cluster) {
    return StartNeeds.on(node, cluster).stream().map(StartNeeds::alert).toList();
  }

  @Override
  public List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster) {
    return Stream.concat(
            Stream.of(new FailbackCheck(Code.NODE_UPGRADE_UNFINISHED, ReleaseMarker.SCRIPT)),
            StartNeeds.on(node, cluster).stream()
                .filter(each -> moving.contains(each.resource()))
                .map(each -> new FailbackCheck(Code.NODE_CANNOT_START, each.alert().script())))
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings =
        new ArrayList<>(AccessRules.unreachable(context).values().stream().distinct().toList());
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .ifPresent(facts -> findings.addAll(NodeRules.check(context, node, facts, needs)));
      findings.addAll(new OmissionRules(node, context).all());
      findings.addAll(new MemoryRules(node, context).all());
      ReleaseMarker.unfinished(context, node).ifPresent(findings::add);
      UnfinishedPackages.warning(context, node).ifPresent(findings::add);
    }
    AccessRules.untried(context, needs).ifPresent(findings::add);
    new NewerScripts(context).warning().ifPresent(findings::add);
    findings.addAll(ClockRules.check(context));
    findings.addAll(VersionRules.check(context));
    return List.copyOf(findings);
  }
}
