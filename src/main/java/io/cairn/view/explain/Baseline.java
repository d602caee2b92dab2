package io.cairn.view.explain;

import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.Engines;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Measured;
import io.cairn.contract.NodeState;
import io.cairn.contract.UnansweredProbes;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.TakeoverObstacles;
import io.cairn.view.diagram.Stacks;
import io.cairn.view.status.Differences;
import io.cairn.view.status.LiveState;
import io.cairn.view.terminal.Glyphs;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster before an assumed failure: as surveyed, or as declared and healthy. Whatever a survey
 * leaves unknown counts as unavailable.
 */
final class Baseline {
  private final Cluster cluster;
  private final Optional<LiveState> live;
  private final Stacks stacks;
  private final List<Finding> findings;
  private final Set<NodeName> quorate;
  private final Optional<TakeoverObstacles> obstacles;

  private Baseline(
      Cluster cluster,
      Optional<LiveState> live,
      List<Finding> findings,
      Set<NodeName> quorate,
      Optional<TakeoverObstacles> obstacles) {
    this.cluster = cluster;
    this.live = live;
    this.stacks = new Stacks(cluster, live, Glyphs.ASCII);
    this.findings = findings;
    this.quorate = quorate;
    this.obstacles = obstacles;
  }

  static Baseline declared(Cluster cluster, Engines engines) {
    return new Baseline(
        cluster,
        Optional.empty(),
        engines.all().stream().flatMap(engine -> engine.check(cluster).stream()).toList(),
        cluster.nodes().keySet(),
        Optional.empty());
  }

  static Baseline surveyed(LiveState live, Context context) {
    return new Baseline(
        context.cluster(),
        Optional.of(live),
        live.status().findings(),
        new UnansweredProbes(context)
            .measurements().stream()
                .filter(figure -> figure.kind() == Measured.Kind.QUORUM && figure.value() == 1)
                .map(Measured.Measurement::node)
                .collect(Collectors.toSet()),
        Optional.of(new TakeoverObstacles(context, live.status().findings())));
  }

  Cluster cluster() {
    return cluster;
  }

  boolean isLive() {
    return live.isPresent();
  }

  boolean answers(NodeName node) {
    return live.map(seen -> seen.status().observed().facts(node).isPresent()).orElse(true);
  }

  boolean isQuorate(NodeName node) {
    return quorate.contains(node);
  }

  Stream<Finding> findings(Code code) {
    return findings.stream().filter(finding -> finding.is(code));
  }

  /** Empty without a survey. */
  Optional<TakeoverObstacles> obstacles() {
    return obstacles;
  }

  /** Whether the nodes are known to match the file. */
  boolean isApplied() {
    return live.map(seen -> seen.differences().equals(Differences.NONE)).orElse(true);
  }

  boolean isActive(Layer layer, NodeName node) {
    return cluster.nodesOf(layer).contains(node) && stacks.isInUse(layer, node);
  }

  Health health(Layer layer, NodeName node) {
    return isLive()
        ? stacks.state(layer.name(), node).map(LayerState::health).orElse(Health.UNKNOWN)
        : Health.OK;
  }

  /** Whether the node's networks are all healthy, and so their bonds complete. */
  boolean isHealthy(Fault.Link link) {
    Set<String> aspects =
        link.networks().stream()
            .map(network -> NodeState.aspectOf(network.name()))
            .collect(Collectors.toSet());
    return answers(link.node())
        && live.stream()
            .flatMap(seen -> seen.status().aspects().stream())
            .filter(state -> state.node().equals(link.node()) && aspects.contains(state.aspect()))
            .allMatch(state -> state.health() == Health.OK);
  }

  /** Whether the node's own replica has all data. A disconnected secondary is UpToDate too. */
  boolean isCurrent(Drbd resource, NodeName node) {
    return !isLive()
        || stacks
            .state(resource.name(), node)
            .flatMap(LayerState::replica)
            .filter(replica -> replica.disk() == DiskState.UP_TO_DATE)
            .filter(replica -> replica.isConnected() || isActive(resource, node))
            .isPresent();
  }

  FailureImpact impact(Fault.Disk disk) {
    return FailureImpact.of(
        disk.path(), disk.node(), cluster, array -> isIncomplete(array, disk.node()));
  }

  /** An array that rebuilds a member is degraded; one that is only checked is busy. */
  boolean isIncomplete(Layer array, NodeName node) {
    return !Set.of(Health.OK, Health.BUSY).contains(health(array, node));
  }
}
