package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The order in which a {@link SingleReplica} learns of its peer. The new replica is up and
 * reachable first, so that an unusable server, link or disk leaves the first server as it was. Then
 * the right to start alone ends, and only then does the resource file name the peer.
 */
record FirstPeer(ResourceView view, ResourceView.OnNode on, Context context) {
  /** The step that writes this node's resource file, with the steps that must precede it. */
  List<Step> around(Step configure) {
    NodeName node = on.node();
    if (!getsPeer(view)) {
      return List.of(configure);
    }
    NodeName peer = view.peerOf(node);
    Condition readable = LayerCondition.SOURCE_READ.of(view.name(), node);
    Guard reachesPeer =
        view.guards()
            .reachesPeerAt(
                new ReplicationLink(context.cluster(), view.declared())
                    .address(peer)
                    .orElseThrow());
    Step read =
        Step.layer(view.name(), "read-source", node)
            .says(
                "Read the whole backing disk",
                "in the initial sync, one bad sector would stop the workloads")
            .guard(reachesPeer)
            .runs(DrbdCommands.readWhole(context.deviceBelow(view.declared(), node)))
            .needs(context.belowReady(view.declared(), node))
            .needs(DrbdPlanner.up(view.name(), peer))
            .provides(readable)
            .build();
    Step later = configure.also(allRead(), Set.of());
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
            .guard(reachesPeer)
            .runs(DrbdCommands.mark(view.name()))
            .needs(later.needs())
            .provides(revoked)
            .build(),
        later.also(Set.of(revoked), Set.of()));
  }

  /** A read takes hours, and meanwhile each resource of the node must still start at boot. */
  private Set<Condition> allRead() {
    return context.cluster().bottomUpOn(on.node()).stream()
        .filter(Drbd.class::isInstance)
        .map(Drbd.class::cast)
        .map(resource -> ResourceView.of(resource, context, MinorPortAllocation.in(context)))
        .filter(this::getsPeer)
        .map(each -> LayerCondition.SOURCE_READ.of(each.name(), on.node()))
        .collect(Collectors.toSet());
  }

  private boolean getsPeer(ResourceView resource) {
    return !resource.isSingle() && resource.isConfiguredSingle(on.node());
  }
}
