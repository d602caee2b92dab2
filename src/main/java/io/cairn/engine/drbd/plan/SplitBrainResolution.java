package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * The resolution of a split brain in favour of one side. The upper layers on the victim have been
 * stopped.
 *
 * <p>If the replicas are related, DRBD resyncs the changes since the split. If not, it refuses to
 * connect, or resyncs only the blocks that happen to be marked. So the victim's metadata is
 * recreated, and it gets a full sync (see {@link ReplicaRebuild}).
 */
public record SplitBrainResolution(
    ResourceView view, Context context, SplitBrain split, NodeName keep) {

  public List<Step> steps() {
    NodeName discard = view.peerOf(keep);
    DrbdOperations operations = new DrbdOperations(view, context);
    List<Step> steps = new ArrayList<>();
    if (view.on(discard).filter(ResourceView.OnNode::isPrimary).isPresent()) {
      steps.add(PrimaryPlacement.demote(view, discard, context));
    }
    // an inconsistent survivor would become the sync target of the victim
    steps.add(disconnect(keep).check(view.guards().isWholeHere()).build());
    steps.add(disconnect(discard).build());
    steps.add(
        switch (split.past()) {
          case COMMON -> discard(discard);
          case NONE -> forget(discard);
        });
    steps.add(connectKept());
    steps.add(operations.resync(discard));
    boolean isKeptPrimary = view.on(keep).filter(ResourceView.OnNode::isPrimary).isPresent();
    steps.addAll(operations.settle(isKeptPrimary ? List.of(keep) : List.of(), discard));
    return steps;
  }

  private Condition disconnected(NodeName node) {
    return LayerCondition.DISCONNECTED.of(view.name(), node);
  }

  private Step.Builder disconnect(NodeName node) {
    Step.Builder step =
        Step.layer(view.name(), "disconnect", node)
            .says("Disconnect from the peer", "the nodes are reconnected in a defined order")
            .mark(PlanSymbol.CHANGE);
    if (view.on(node).filter(on -> on.minor().isEmpty()).isPresent()) {
      step.runs(DrbdCommands.bringUp(view.name(), List.of()));
    } else {
      step.guard(view.guards().isTheOneMeant());
    }
    return step.runs(DrbdCommands.disconnect(view.name()))
        .check(view.guards().isAlone())
        .provides(disconnected(node));
  }

  private Step discard(NodeName node) {
    return givenUp(node)
        .says(
            "Discard this node's changes since the split brain",
            "the peer was chosen as the survivor")
        .runs(DrbdCommands.connect(view.name(), "--discard-my-data"))
        .build();
  }

  private Step forget(NodeName node) {
    return givenUp(node)
        .says(
            "Discard the whole local replica, for a full resync from " + keep,
            "the replicas are unrelated, and the peer was chosen as the survivor")
        .guard(view.guards().isBackedBy(context.deviceBelow(view.declared(), node)))
        .runs(
            DrbdCommands.down(view.name()),
            ExternalMetadata.of(view.declared(), node, context.cluster())
                .map(ExternalMetadata::discard)
                .orElseGet(() -> DrbdCommands.renewMetadata(view.name())),
            DrbdCommands.adjust(view.declared()))
        .check(view.guards().isUp())
        .build();
  }

  private Step.Builder givenUp(NodeName node) {
    Step.Builder step =
        Step.layer(view.name(), "discard", node)
            .mark(PlanSymbol.DESTROY)
            .effect(Effect.DESTRUCTIVE)
            .guard(view.guards().isTheOneMeant())
            .guard(view.guards().isSecondary())
            .guard(view.guards().holdsGeneration(generation(node)))
            .needs(disconnected(node))
            .needs(disconnected(view.peerOf(node)))
            .needs(Condition.stopped(view.name(), node))
            .provides(DrbdPlanner.up(view.name(), node));
    for (Layer above : context.cluster().above(view.declared())) {
      step.needs(Condition.stopped(above.name(), node));
    }
    return step;
  }

  private Step connectKept() {
    return Step.layer(view.name(), "connect", keep)
        .says("Connect the survivor", "the peer discards its changes")
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().holdsGeneration(generation(keep)))
        .runs(DrbdCommands.connect(view.name()))
        .needs(DrbdPlanner.up(view.name(), view.peerOf(keep)))
        .provides(DrbdPlanner.up(view.name(), keep))
        .build();
  }

  private String generation(NodeName node) {
    return split.on(node).map(SplitBrain.Side::generation).orElseThrow();
  }
}
