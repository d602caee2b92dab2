package io.cairn.engine.network;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.fact.Seen;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.NetworkFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The engine for the declared networks on every node: interface, bridge, default route; owns no
 * layer.
 *
 * <p>Provides {@code network} of each node. Findings: {@code NET-xx}.
 */
public final class NetworkEngine implements Engine {
  @Override
  public String name() {
    return "network";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    // a cluster file without layers is used to discover the nodes, as `cairn init` does
    return DesiredNetwork.isAny(cluster, node) || cluster.layers().isEmpty()
        ? NetworkProbes.of(cluster, node)
        : List.of();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    List<NodeVerdict> verdicts = verdicts(context);
    Set<IpAddress> floatingIps = floatingIps(context.cluster());
    List<NodeName> before = new ArrayList<>();
    for (NodeVerdict verdict : verdicts) {
      NodeFacts surveyed = context.facts(verdict.node()).orElseThrow();
      verdict.namings().forEach(nic -> nic.step(verdict.facts(), surveyed).ifPresent(steps::add));
      steps.addAll(new NetworkPlanner(verdict, new PeerTest(verdicts), floatingIps).plan(before));
      if (!verdict.changes().isEmpty()) {
        before.add(verdict.node());
      }
    }
    return List.copyOf(steps);
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return verdicts(context).stream()
        .flatMap(verdict -> NetworkStates.of(verdict).stream())
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>();
    for (NodeName node : asked(context)) {
      context.facts(node).ifPresent(facts -> findings.addAll(unreadable(node, facts)));
    }
    verdicts(context).forEach(verdict -> findings.addAll(verdict.findings()));
    return List.copyOf(findings);
  }

  private static Set<IpAddress> floatingIps(Cluster cluster) {
    return cluster.layers().values().stream()
        .flatMap(
            layer ->
                switch (layer) {
                  case Vip ip -> ip.sites().addresses().map(Subnet::address);
                  case Drbd drbd -> drbd.pair().map(pair -> pair.address()).stream();
                  case ExistingLayer _,
                      Partition _,
                      Raid _,
                      Luks _,
                      LvmLayer _,
                      FileSystem _,
                      TopLayer _ ->
                      Stream.empty();
                })
        .collect(Collectors.toSet());
  }

  private static List<NodeVerdict> verdicts(Context context) {
    return asked(context).stream().flatMap(node -> NodeVerdict.of(context, node).stream()).toList();
  }

  private static List<NodeName> asked(Context context) {
    return context.cluster().nodes().keySet().stream()
        .filter(node -> DesiredNetwork.isAny(context.cluster(), node))
        .toList();
  }

  private static List<Finding> unreadable(NodeName node, NodeFacts facts) {
    return FactsReader.read(facts) instanceof Seen.Unknown<NetworkFacts>(String why)
        ? List.of(
            Finding.error(Code.NET_UNREADABLE)
                .at(Location.of(node))
                .saw(why, "output from 'ip -json -details address show'")
                .because(
                    "Cairn does not change a network whose state is unknown.",
                    "Check the output on the node:\n  ip -json -details address show"))
        : List.of();
  }
}
