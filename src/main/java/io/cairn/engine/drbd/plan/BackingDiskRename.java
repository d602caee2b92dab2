package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/**
 * The rename of a resource's backing disk (decision 0019). The kernel remembers the path by which a
 * disk was attached, and any drbdadm(8) {@code adjust} detaches and reattaches a disk whose
 * configured path differs (drbdadm_adjust.c of drbd-utils, {@code disk_equal}). Meanwhile the node
 * uses the peer's replica. So the plan reattaches at once, with both replicas in sync, one node at
 * a time and the primary last.
 */
public record BackingDiskRename(ResourceView view, Context context) {

  /**
   * Reads the path by which the disk is attached; only if the cluster file declares a former name.
   */
  public static Optional<Probe> probe(Drbd resource, NodeName node, Cluster cluster) {
    return cluster.below(resource, node) instanceof Below.OnLayer(var lower)
            && cluster.layer(lower).was().isPresent()
        ? Optional.of(new Probe(probe(resource.name()), attached(resource.name())))
        : Optional.empty();
  }

  private static String probe(LayerName resource) {
    return "drbd:attached:" + resource;
  }

  private static String attached(LayerName resource) {
    return "drbdsetup show %s 2> /dev/null | sed -n 's/^ *disk[[:space:]]*\"*\\(\\/[^\";]*\\).*/\\1/p'"
        .formatted(resource);
  }

  /** Whether the disk on that node is attached by a path other than its future one. */
  boolean isFor(ResourceView.OnNode on) {
    return on.minor().isPresent() && !on.isDiskless() && (isToCome(on.node()) || isLeft(on));
  }

  /**
   * Whether an interrupted rename left the disk attached by its former name. The reattach waits
   * until a second replica is usable.
   */
  private boolean isLeft(ResourceView.OnNode on) {
    return view.seen().stream().allMatch(one -> one.isConnected() && one.isUpToDate())
        && on.facts()
            .node()
            .reply(probe(view.name()))
            .map(reply -> reply.out().strip())
            .filter(path -> !path.isEmpty() && !path.equals(disk(on.node())))
            .isPresent();
  }

  private boolean isToCome(NodeName node) {
    return context.isRenamedBelow(view.declared(), node);
  }

  private String disk(NodeName node) {
    return context.deviceBelow(view.declared(), node).text();
  }

  /** The node that reattaches last. */
  private NodeName last() {
    return view.active().getFirst();
  }

  private List<Condition> afterTheOther(NodeName node) {
    return node.equals(last())
        ? List.of(DrbdPlanner.up(view.name(), view.peerOf(node)))
        : List.of();
  }

  /** The steps that must finish before an attached disk is renamed. */
  List<Step> settle() {
    return view.seen().stream()
        .filter(on -> isFor(on) && isToCome(on.node()))
        .map(
            on ->
                Step.layer(view.name(), "await-equal", on.node())
                    .says(
                        "Wait until both replicas are in sync",
                        "the backing disk is renamed here, and briefly detached")
                    .mark(PlanSymbol.CHANGE)
                    .runs(view.waits().connection(), view.waits().sync())
                    .check(view.guards().isUpToDateOnBoth())
                    .needs(afterTheOther(on.node()))
                    .provides(Condition.canReleaseBacking(view.name(), on.node()))
                    .build())
        .toList();
  }

  /**
   * Completes the step that brings the resource up on that node, so that it reattaches the disk.
   */
  Step attach(ResourceView.OnNode on, Step.Builder up) {
    return up.mark(PlanSymbol.CHANGE)
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().isUpToDateOnBoth())
        .runs(DrbdCommands.adjust(view.declared()), view.waits().connection(), view.waits().sync())
        .check(isAttached(on.node()))
        .check(view.guards().isUpToDateOnBoth())
        .needs(afterTheOther(on.node()))
        .build();
  }

  private Guard isAttached(NodeName node) {
    return Guard.that(
        "the backing disk is attached as " + disk(node),
        """
        disk=$(%s)
        [ "$disk" = %s ] || { echo "the attached disk is $disk"; exit 1; }"""
            .formatted(attached(view.name()), Shell.quote(disk(node))));
  }

  /** The reason why the disk cannot be renamed now. */
  public Optional<String> whyNot() {
    String name = view.name().text();
    if (view.isSingle()) {
      return Optional.of(name + " uses the volume, and has no peer to read from meanwhile");
    }
    if (!view.isWhole()) {
      return Optional.of(name + " uses the volume, and not all of its nodes answer");
    }
    if (view.seen().stream().anyMatch(ResourceView.OnNode::isStandAlone)) {
      return Optional.of(name + " uses the volume, and is StandAlone");
    }
    if (!(InitialSync.of(view) instanceof InitialSync.NotNeeded)
        || ReplicaRebuild.of(view).isPresent()) {
      return Optional.of(name + " uses the volume, and still needs a full resync");
    }
    DrbdGrowth growth = new DrbdGrowth(view, context);
    boolean grows =
        growth.grown().isPresent()
            || view.nodes().stream().anyMatch(growth::isDiskToGrow)
            || view.everywhere().stream().anyMatch(on -> on.known().growing().isPresent());
    return grows
        ? Optional.of(name + " uses the volume, and has a pending resize")
        : Optional.empty();
  }
}
