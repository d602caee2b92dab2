package io.cairn.engine.drbd.plan;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.ClusterCondition;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The steps of DRBD operations that are never part of an ordinary plan. */
public record DrbdOperations(ResourceView view, Context context) {

  private static Condition apart(LayerName resource) {
    return ClusterCondition.PEER_LOSS_NOTICED.of(resource);
  }

  private static Condition rejoined(LayerName resource) {
    return ClusterCondition.REJOINED.of(resource);
  }

  /**
   * Promotes without the peer, after the operator has proved or confirmed that the peer is dead.
   */
  public List<Step> failoverStart(NodeName node) {
    Step notice =
        Step.layer(view.name(), "notice-loss", node)
            .says("Wait until DRBD has detected the loss of the peer", "that takes a few seconds")
            .runs(view.waits().loss())
            .check(view.guards().isAlone())
            .provides(apart(view.name()))
            .build();
    Step promote =
        Step.layer(view.name(), "promote-alone", node)
            .says("Promote the resource without its peer", "the peer is dead")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .guard(view.guards().isTheOneMeant())
            .guard(view.guards().isAlone())
            .guard(isOutdated(node) ? view.guards().isWholeHere() : view.guards().isNotOutdated())
            .runs(DrbdCommands.markAlone(view.name()))
            .runs(isOutdated(node) ? List.of(DrbdCommands.promoteOutdated(view.name())) : List.of())
            .runs(DrbdCommands.promote(view.name()))
            .check(view.guards().isPrimary())
            .needs(apart(view.name()))
            .provides(Condition.active(view.name(), node))
            .build();
    return List.of(notice, promote);
  }

  public boolean isOutdated(NodeName node) {
    return view.on(node)
        .flatMap(ResourceView.OnNode::minor)
        .filter(minor -> minor.disk().local() == DiskState.OUTDATED)
        .isPresent();
  }

  public Step resume(NodeName node, List<Command> ban) {
    return Step.layer(view.name(), "resume", node)
        .says("Resume I/O without the peer", "the peer is dead")
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().isPrimary())
        .guard(view.guards().isAlone())
        .runs(ban)
        .runs(view.waits().resumption(view.name()))
        .check(view.guards().isNotSuspended())
        .build();
  }

  /** Reconnects a returned node, resyncs the older replica, and corrects the holder markers. */
  public List<Step> rejoin(NodeName node) {
    List<Step> steps = new ArrayList<>();
    if (!view.nodes().contains(node)) {
      return forget(node);
    }
    for (ResourceView.OnNode on : view.seen()) {
      boolean isDown = on.minor().isEmpty();
      boolean gaveUp =
          on.minor().filter(minor -> minor.connection() == ConnectionState.STANDALONE).isPresent();
      if (isDown || gaveUp) {
        steps.add(
            Step.layer(view.name(), "connect", on.node())
                .says(
                    "Connect to the peer",
                    isDown
                        ? "the resource is down" + on.facts().whatFailed()
                        : "the resource is StandAlone")
                .mark(PlanSymbol.CHANGE)
                .runs(
                    isDown
                        ? DrbdCommands.bringUp(view.name(), on.facts().failedNetwork())
                        : List.of(DrbdCommands.connect(view.name())))
                .check(view.guards().isUp())
                .needs(lowerRejoined(on.node()))
                .provides(DrbdPlanner.up(view.name(), on.node()))
                .build());
      }
    }
    steps.add(resync(node));
    List<NodeName> primaries =
        view.seen().stream()
            .filter(ResourceView.OnNode::isPrimary)
            .map(ResourceView.OnNode::node)
            .toList();
    steps.addAll(settle(primaries, node));
    return steps;
  }

  /**
   * Removes a stale holder marker on the pair's idle node. The stacked resource is up on the other
   * node, so there is nothing to reconnect.
   */
  private List<Step> forget(NodeName node) {
    Optional<NodeName> primary =
        view.seen().stream()
            .filter(ResourceView.OnNode::isPrimary)
            .map(ResourceView.OnNode::node)
            .findFirst();
    boolean isMarked =
        view.near()
            .flatMap(ResourceView.NearEnd::idle)
            .filter(on -> on.node().equals(node) && on.known().mark().isPresent())
            .isPresent();
    return isMarked && primary.isPresent()
        ? List.of(PrimaryPlacement.unmarkIdle(view, node, primary.get()))
        : List.of();
  }

  private Set<Condition> lowerRejoined(NodeName node) {
    return view.near()
        .filter(end -> end.active().equals(node))
        .map(end -> Set.of(rejoined(end.lower())))
        .orElse(Set.of());
  }

  /** Waits for the resync of the peer. */
  Step resync(NodeName node) {
    Step.Builder step =
        Step.layer(view.name(), "resync", node)
            .says("Wait until both replicas are in sync", "the node was disconnected")
            .mark(PlanSymbol.CHANGE)
            .runs(view.waits().connection(), view.waits().sync())
            .check(view.guards().isUpToDateOnBoth())
            .provides(rejoined(view.name()));
    view.nodes().forEach(one -> step.needs(DrbdPlanner.up(view.name(), one)));
    return step.build();
  }

  /** Leaves one holder marker, on the primary, without the permission to start alone. */
  List<Step> settle(List<NodeName> primaries, NodeName returned) {
    List<Step> steps = new ArrayList<>();
    for (ResourceView.OnNode on : view.seen()) {
      if (primaries.contains(on.node())) {
        steps.add(
            Step.layer(view.name(), "mark", on.node())
                .says("Require the peer for a promotion at boot", "both nodes are back")
                .mark(PlanSymbol.CHANGE)
                .guard(view.guards().isPrimary())
                .runs(DrbdCommands.mark(view.name()))
                .needs(rejoined(view.name()))
                .build());
      } else if (!primaries.isEmpty()
          && on.node().equals(returned)
          && on.known().mark().isPresent()) {
        steps.add(
            Step.layer(view.name(), "unmark", on.node())
                .says("Remove the mark that this node was primary", "the peer has taken over")
                .mark(PlanSymbol.CHANGE)
                .guard(view.guards().isSecondary())
                .guard(view.guards().isPeerPrimary())
                .runs(DrbdCommands.unmark(view.name()))
                .needs(rejoined(view.name()))
                .build());
      }
    }
    return steps;
  }

  /** Takes the resource down on every reachable node, and keeps it down until {@link #allowUp}. */
  public List<Step> takeDown(SnapshotName until, SnapshotName keep) {
    return view.everywhere().stream().map(on -> down(on.node(), until, keep)).toList();
  }

  private Step down(NodeName node, SnapshotName until, SnapshotName keep) {
    return Step.layer(view.name(), "take-down", node)
        .says("Take the resource down", "its backing device is about to change")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(DrbdCommands.forbidUp(view.name(), until, keep))
        .runs(DrbdCommands.takeDown(view.name()))
        .check(view.guards().isDown())
        .build();
  }

  /** Makes that replica of a resource that is down the target of a full resync. */
  public Step invalidate(NodeName node, NodeName source) {
    return Step.layer(view.name(), "invalidate", node)
        .says(
            "Recreate the metadata, for a full resync from " + source,
            "only " + source + " has the snapshot; the resync transfers the blocks that differ")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .guard(view.guards().isDown())
        .guard(view.guards().isBackedBy(context.deviceBelow(view.declared(), node)))
        .runs(DrbdCommands.renewMetadata(view.name()))
        .check(view.guards().isJustCreated())
        .build();
  }

  /**
   * All replicas must be rolled back or invalidated: one that is not could have the same generation
   * as the rest.
   */
  public List<Step> allowUp() {
    return view.everywhere().stream()
        .map(
            on ->
                Step.layer(view.name(), "allow-up", on.node())
                    .says("Allow the resource to come up again", "all replicas are restored")
                    .mark(PlanSymbol.CHANGE)
                    .runs(DrbdCommands.allowUp(view.name()))
                    .build())
        .toList();
  }

  /** Waits on the primary until no write is in flight. */
  public List<Step> drain() {
    return view.seen().stream()
        .filter(on -> on.isPrimary() && !view.isSingle())
        .map(
            on ->
                Step.layer(view.name(), "drain", on.node())
                    .says(
                        "Wait until the peers have all writes",
                        "writes are suspended" + late(on.node()))
                    .runs(view.waits().quiet())
                    // no write is in flight either when the peer is missing or Behind
                    .check(view.guards().isUpToDateOnBoth())
                    .build())
        .toList();
  }

  /** With protocol A, a sent write no longer counts as in flight (the module's drbd_req.c). */
  private String late(NodeName node) {
    NodeName peer = view.peerOf(node);
    return view.declared().options().protocol().between(node, peer) == DrbdOptions.Protocol.A
        ? "; with protocol A the replica on " + peer + " may still lack the last writes"
        : "";
  }

  /** Runs an online verification. */
  public List<Step> verify() {
    NodeName node = view.active().getFirst();
    return List.of(
        Step.layer(view.name(), "verify", node)
            .says("Verify both replicas block by block", "requested")
            .mark(PlanSymbol.CHANGE)
            .guard(view.guards().isTheOneMeant())
            .guard(view.guards().isUpToDateOnBoth())
            .runs(DrbdCommands.verify(view.name()), view.waits().sync())
            .check(view.guards().isCompared())
            .check(view.guards().hasNoDifference())
            .check(view.guards().isUpToDateOnBoth())
            .build());
  }
}
