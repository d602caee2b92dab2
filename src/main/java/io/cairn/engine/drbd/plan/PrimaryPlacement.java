package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.DrbdRole;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.HolderMark;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The planner for the primary role and the holder marker. */
public final class PrimaryPlacement {
  private final ResourceView view;
  private final boolean isBeingBuilt;

  /**
   * The placement of one resource.
   *
   * @param isBeingBuilt whether steps of the same plan bring it up or connect it first
   */
  PrimaryPlacement(ResourceView view, boolean isBeingBuilt) {
    this.view = view;
    this.isBeingBuilt = isBeingBuilt;
  }

  static Condition synced(LayerName resource, NodeName node) {
    return LayerCondition.UP_TO_DATE.of(resource, node);
  }

  List<Step> steps() {
    List<ResourceView.OnNode> primaries =
        view.seen().stream().filter(ResourceView.OnNode::isPrimary).toList();
    if (view.declared().isShared()) {
      return onBoth();
    }
    return switch (primaries.size()) {
      case 0 -> promotion();
      case 1 -> repairRoleState(primaries.getFirst());
      // two primaries are reported as a finding; no plan may resolve that
      default -> List.of();
    };
  }

  /** Promotes each node separately, after it has received the peer's writes. */
  private List<Step> onBoth() {
    List<Step> steps = new ArrayList<>();
    for (ResourceView.OnNode on : view.seen()) {
      if (on.isPrimary()) {
        steps.addAll(adopted(on));
      } else if (mayPromote(on)) {
        if (mustWait(on)) {
          steps.add(await(on.node()));
        }
        steps.add(promoteToo(on));
      }
    }
    return steps;
  }

  /**
   * Many services start on both nodes at once, which may interrupt the link for seconds. So this
   * step waits for the connection, whereas a single promotion is refused without one.
   */
  private Step promoteToo(ResourceView.OnNode on) {
    return promotion(view, on.node(), "both nodes are to be primary")
        // a running resource gets allow-two-primaries from those steps
        .needs(view.nodes().stream().map(each -> DrbdPlanner.up(view.name(), each)).toList())
        .runs(view.waits().sync())
        .runs(view.guards().isConnected().test(), view.guards().isUpToDateHere().test())
        .runs(mayBeStale(on) ? List.of(view.guards().hasPeerWithDisk().test()) : List.of())
        .runs(DrbdCommands.mark(view.name()), DrbdCommands.promote(view.name()))
        .build();
  }

  private List<Step> promotion() {
    NodeName node = view.active().getFirst();
    boolean isElsewhere =
        view.seen().stream()
            .anyMatch(
                on -> on.minor().filter(m -> m.role().peer() == DrbdRole.PRIMARY).isPresent());
    Optional<ResourceView.OnNode> target = view.on(node);
    if (isElsewhere || target.isEmpty() || !mayPromote(target.get())) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    if (mustWait(target.get())) {
      steps.add(await(node));
    }
    Step.Builder promote = connectedPromotion(view, node, "no node is primary");
    if (mayBeStale(target.get())) {
      promote
          .guard(view.guards().hasPeerWithDisk())
          .needs(DrbdPlanner.up(view.name(), view.peerOf(node)));
    }
    steps.add(promote.build());
    return steps;
  }

  /** Whether promotion is safe: the nodes are connected, or will be after the preceding steps. */
  private boolean mayPromote(ResourceView.OnNode target) {
    // each node notices a lost connection at its own time
    boolean connects =
        view.seen().stream().allMatch(ResourceView.OnNode::isConnected) || isBeingBuilt;
    boolean hasGoodReplica =
        isBeingBuilt
            || target.isUpToDate()
            || isRebuilt(target)
            || target.minor().filter(ProcDrbd.Minor::isSyncTarget).isPresent();
    return connects && hasGoodReplica;
  }

  /** Whether this plan attaches a new disk to the connected node. */
  private boolean isRebuilt(ResourceView.OnNode target) {
    return target.isConnected()
        && target.isDiskless()
        && ReplicaRebuild.of(view).filter(rebuild -> rebuild.to().equals(target)).isPresent();
  }

  private boolean mayBeStale(ResourceView.OnNode target) {
    return InitialSync.of(view) instanceof InitialSync.NotNeeded && !view.wasLastPrimary(target);
  }

  /** Whether the peer has the only up-to-date replica for now. */
  private boolean mustWait(ResourceView.OnNode target) {
    if (isRebuilt(target) || target.minor().filter(ProcDrbd.Minor::isSyncTarget).isPresent()) {
      return true;
    }
    if (ReplicaRebuild.of(view).filter(rebuild -> rebuild.from().equals(target)).isPresent()) {
      return false;
    }
    return switch (InitialSync.of(view)) {
      case InitialSync.Skip _ -> false;
      case InitialSync.From(var source, _) -> !source.equals(target.node());
      // both replicas have a history; only the connect shows which is newer
      case InitialSync.NotNeeded _ -> isBeingBuilt;
    };
  }

  private Step await(NodeName node) {
    return Step.layer(view.name(), "catch-up", node)
        .says("Wait until the local replica is up to date", "the peer may have newer data")
        .runs(view.waits().sync())
        .check(view.guards().isUpToDateHere())
        .needs(Condition.ready(view.name(), node), DrbdPlanner.up(view.name(), node))
        .provides(synced(view.name(), node))
        .build();
  }

  /** Promotes the resource while its peer, if it has one, is connected and secondary. */
  public static Step promote(ResourceView view, NodeName node, String why) {
    return view.isSingle()
        ? SingleReplica.promote(view, node, why)
        : connectedPromotion(view, node, why).build();
  }

  private static Step.Builder connectedPromotion(ResourceView view, NodeName node, String why) {
    return promotion(view, node, why)
        .guard(view.guards().isUpToDateHere())
        .guard(view.guards().isPeerSecondary())
        .runs(DrbdCommands.mark(view.name()), DrbdCommands.promote(view.name()));
  }

  static Step.Builder promotion(ResourceView view, NodeName node, String why) {
    return Step.layer(view.name(), "promote", node)
        .says("Promote " + view.name(), why)
        .guard(view.guards().isTheOneMeant())
        .check(view.guards().isPrimary())
        .needs(Condition.ready(view.name(), node), synced(view.name(), node))
        .provides(Condition.active(view.name(), node));
  }

  /** Demotes the resource; its upper layers have been stopped. */
  public static Step demote(ResourceView view, NodeName node, Context context) {
    Step.Builder step =
        Step.layer(view.name(), "demote", node)
            .says("Demote " + view.name(), "the layers above it are stopped")
            .mark(PlanSymbol.CHANGE)
            .effect(Effect.DISRUPTIVE)
            .runs(DrbdCommands.demote(view.name()), DrbdCommands.unmark(view.name()))
            .check(
                view.near().isPresent()
                    ? view.guards().isNotPrimary()
                    : view.guards().isSecondary())
            .provides(Condition.stopped(view.name(), node));
    for (Layer above : context.cluster().above(view.declared())) {
      step.needs(Condition.stopped(above.name(), node));
      if (above instanceof Drbd) {
        step.needs(DrbdRemoval.down(above.name(), node));
      }
    }
    return step.build();
  }

  /**
   * Repairs the remains of an interruption or a manual change: a primary without its unit or
   * marker, or a surplus marker.
   */
  private List<Step> repairRoleState(ResourceView.OnNode primary) {
    List<Step> steps = new ArrayList<>(adopted(primary));
    view.seen().stream()
        .filter(on -> !on.equals(primary) && on.known().mark().isPresent() && on.isConnected())
        .forEach(on -> steps.add(unmark(on.node(), primary.node())));
    view.near()
        .flatMap(ResourceView.NearEnd::idle)
        .filter(on -> on.known().mark().isPresent())
        .ifPresent(on -> steps.add(unmarkIdle(view, on.node(), primary.node())));
    return steps;
  }

  private List<Step> adopted(ResourceView.OnNode primary) {
    boolean isUnitActive = primary.known().isActive(DrbdPaths.primaryUnit(view.name()));
    Optional<HolderMark> mark = primary.known().mark();
    boolean isMarkRight =
        mark.filter(found -> found.reach() == HolderMark.Reach.WITH_PEER || !isInSync(primary))
            .isPresent();
    return isUnitActive && isMarkRight
        ? List.of()
        : List.of(
            adopt(primary, isMarkRight ? List.of() : List.of(DrbdCommands.mark(view.name()))));
  }

  private static boolean isInSync(ResourceView.OnNode on) {
    return on.minor().filter(m -> m.isConnected() && m.isUpToDateOnBoth()).isPresent();
  }

  private Step adopt(ResourceView.OnNode primary, List<Command> marking) {
    return Step.layer(view.name(), "adopt", primary.node())
        .says(
            "Keep this node primary across a reboot",
            "the node is primary, but its unit is inactive or its mark is not up to date")
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isPrimary())
        .runs(marking)
        .runs(Command.exec("systemctl", "start", DrbdPaths.primaryUnit(view.name())))
        .check(view.guards().isPrimary())
        .needs(ResourceSetup.configured(view.name(), primary.node()))
        .needs(DrbdPlanner.up(view.name(), primary.node()))
        .build();
  }

  /** Removes the marker on the idle node of a pair, where the resource is down. */
  static Step unmarkIdle(ResourceView view, NodeName node, NodeName primary) {
    return Step.layer(view.name(), "unmark", node)
        .says("Remove the mark that this node was primary", "the primary is " + primary)
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isDown())
        .runs(DrbdCommands.unmark(view.name()))
        .build();
  }

  private Step unmark(NodeName node, NodeName primary) {
    return Step.layer(view.name(), "unmark", node)
        .says("Remove the mark that this node was primary", "the primary is " + primary)
        .mark(PlanSymbol.CHANGE)
        .guard(view.guards().isSecondary())
        .runs(DrbdCommands.unmark(view.name()))
        .build();
  }
}
