package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * The promotion of a resource that has never had a peer. Its holder marker is that of a failover,
 * and so becomes void with the first resync even if {@link FirstPeer} were bypassed.
 */
record SingleReplica(ResourceView view, Context context) {
  /** The steps after the resource is up. */
  List<Step> steps() {
    ResourceView.OnNode on = view.seen().getFirst();
    List<Step> steps = new ArrayList<>();
    if (on.isNew()) {
      steps.add(initialize(on.node()));
    }
    if (!on.isPrimary()) {
      steps.add(promote(view, on.node(), "the resource is not primary"));
    } else if (!on.mayStartAlone() || !on.known().isActive(DrbdPaths.primaryUnit(view.name()))) {
      steps.add(promote(view, on.node(), "its unit is inactive, or it would not start at boot"));
    }
    if (on.isUpToDate()) {
      steps.addAll(new DrbdGrowth(view, context).steps());
    }
    return steps;
  }

  private Step initialize(NodeName node) {
    return Step.layer(view.name(), "initialize", node)
        .says("Declare the new replica up to date", "there is no peer to sync with")
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().hasNoPeer())
        .guard(view.guards().isJustCreated())
        .runs(DrbdCommands.declareUpToDate(view.name()))
        .check(view.guards().isUpToDateHere())
        .needs(DrbdPlanner.up(view.name(), node))
        .provides(Condition.ready(view.name(), node))
        .build();
  }

  static Step promote(ResourceView view, NodeName node, String why) {
    return PrimaryPlacement.promotion(view, node, why)
        .guard(view.guards().hasNoPeer())
        .guard(view.guards().isUpToDateHere())
        .guard(view.guards().hasNeverSynced())
        .runs(DrbdCommands.leaveFirstGeneration(view.name()))
        .runs(DrbdCommands.markAlone(view.name()), DrbdCommands.promote(view.name()))
        .needs(DrbdPlanner.up(view.name(), node), ResourceSetup.configured(view.name(), node))
        .build();
  }
}
