package io.cairn.handover;

import io.cairn.contract.Context;
import io.cairn.contract.HandOver;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The engine for {@code adopt: true}; owns no layer. */
public final class HandOverEngine implements HandOver {
  @Override
  public String name() {
    return "adopt";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return cluster.adopts() && !DeclaredResources.on(cluster, node).isEmpty()
        ? ForeignNode.probes()
        : List.of();
  }

  /** Blank servers have nothing to hand over, and are built as usual. */
  @Override
  public boolean isPending(Context context) {
    if (!context.cluster().adopts()) {
      return false;
    }
    List<ForeignNode> nodes = ForeignNode.all(context);
    List<Drbd> resources = DeclaredResources.all(context.cluster());
    return nodes.stream().noneMatch(node -> node.has(ForeignNode.DONE))
        && nodes.stream()
            .anyMatch(
                node ->
                    node.has(ForeignNode.KEPT)
                        || resources.stream().anyMatch(node::hasForeignFile));
  }

  /** None: the steps of a hand-over depend on those of the other engines; see {@link #around}. */
  @Override
  public List<Step> plan(Context context) {
    return List.of();
  }

  @Override
  public List<Finding> check(Context context) {
    return context.isAdopting() ? new HandOverRules(context).findings() : List.of();
  }

  @Override
  public List<Finding> objections(List<Step> steps, Context context) {
    return new HandOverRules(context).objections(steps);
  }

  @Override
  public Optional<Finding> obstacle(List<Step> steps, Context context) {
    return isStuck(context)
            || steps.isEmpty()
            || steps.stream().anyMatch(HandOverPlanner::isOwn)
            || steps.stream().anyMatch(ReleasePlanner::isOwn)
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.ADOPT_NOT_HANDED_OVER)
                .at(Location.of("hand-over"))
                .saw("the hand-over has not ended", "")
                .because(
                    "This command could stop a service that Cairn cannot start again.",
                    "End the hand-over first: cairn apply"));
  }

  @Override
  public List<Step> around(List<Step> steps, Context context) {
    return new HandOverPlanner(context).around(steps);
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return isPending(context)
        ? ForeignNode.all(context).stream().map(HandOverEngine::pending).toList()
        : List.of();
  }

  private static NodeState pending(ForeignNode node) {
    Finding finding =
        Finding.warning(Code.ADOPT_PENDING)
            .at(Location.of(node.name()))
            .saw(node.has(ForeignNode.KEPT) ? "an interrupted hand-over" : "a hand-built node", "")
            .because(
                "Cairn does not manage the cluster yet. An interrupted hand-over leaves the cluster without automatic failover.",
                "cairn apply\nTo undo an interrupted hand-over: cairn release");
    return new NodeState(
        node.name(), "hand-over", Health.DEGRADED, "not finished", List.of(finding));
  }

  /**
   * With a dead node or a split brain, the hand-over can go on only after 'failover' or 'resolve'.
   */
  private static boolean isStuck(Context context) {
    return ForeignNode.hasBegun(context)
        && ForeignNode.all(context).stream().anyMatch(ForeignNode::isDisconnected);
  }
}
