package io.cairn.engine.drbd.plan;

import io.cairn.engine.Context;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.step.Condition;
import io.cairn.engine.step.LayerCondition;
import io.cairn.engine.step.PlanSymbol;
import io.cairn.engine.step.Step;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Set;

/**
 * The order in which a {@link SingleReplica} learns of its peer. The new replica is up and
 * reachable first, so that an unusable server, link or disk leaves the first server as it was. Then
 * the right to start alone ends, and only then does the resource file name the peer.
 */
record FirstPeer(ResourceView view, ResourceView.OnNode on, Context context) {
  /** The step that writes this node's resource file, with the steps that must precede it. */
  List<Step> around(Step configure) {
    NodeName node = on.node();
    if (view.isSingle() || !view.isConfiguredSingle(node)) {
      return List.of(configure);
    }
    NodeName peer = view.peerOf(node);
    Condition readable = LayerCondition.SOURCE_READ.of(view.name(), node);
    Step read =
        Step.layer(view.name(), "read-source", node)
            .says(
                "Read the whole backing disk",
                "in the initial sync, one bad sector would stop the workloads")
            .runs(DrbdCommands.readWhole(context.deviceBelow(view.declared(), node)))
            .needs(context.belowReady(view.declared(), node))
            .needs(DrbdPlanner.up(view.name(), peer))
            .provides(readable)
            .build();
    Step later = configure.also(Set.of(readable), Set.of());
    if (!on.mayStartAlone()) {
      return List.of(read, later);
    }
    Condition revoked = LayerCondition.START_ALONE_REVOKED.of(view.name(), node);
    return List.of(
        read,
        Step.layer(view.name(), "require-peer", node)
            .says(
                "Require " + peer + " for a promotion at boot",
                "a peer can take over, and get newer data")
            .mark(PlanSymbol.CHANGE)
            .guard(
                view.guards()
                    .reachesPeerAt(
                        new ReplicationLink(context.cluster(), view.declared())
                            .address(peer)
                            .orElseThrow()))
            .runs(DrbdCommands.mark(view.name()))
            .needs(later.needs())
            .provides(revoked)
            .build(),
        later.also(Set.of(revoked), Set.of()));
  }
}
