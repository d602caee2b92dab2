package io.cairn.engine.drbd.plan;

import io.cairn.contract.Context;
import io.cairn.contract.step.ClusterCondition;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.ResourceFacts;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The planner for one resource on its nodes. */
public final class DrbdPlanner {
  private final ResourceView view;
  private final Context context;
  private final ResourceSetup setup;
  private final InitialSync firstSync;
  private final Optional<ReplicaRebuild> rebuild;
  private final BackingDiskRename newName;
  private final StackedAddress address;
  private final ResourceAdoption adoption;
  private final List<Step> steps = new ArrayList<>();

  public DrbdPlanner(ResourceView view, Context context) {
    this.view = view;
    this.context = context;
    this.setup = new ResourceSetup(view, context);
    this.firstSync = InitialSync.of(view);
    this.rebuild = ReplicaRebuild.of(view);
    this.newName = new BackingDiskRename(view, context);
    this.adoption = new ResourceAdoption(view, context);
    this.address = new StackedAddress(view, context);
  }

  static Condition up(LayerName resource, NodeName node) {
    return LayerCondition.UP.of(resource, node);
  }

  static Condition connected(LayerName resource) {
    return ClusterCondition.CONNECTED.of(resource);
  }

  /** The passes, in the order in which their steps will run. */
  public List<Step> steps() {
    steps.addAll(setup.steps());
    if (view.seen().stream().anyMatch(setup::isConverted)) {
      // the peer only waits: the initial sync starts when the converted replica connects
      view.seen().stream().filter(on -> !setup.isConverted(on)).forEach(this::bringUp);
      return List.copyOf(steps);
    }
    steps.addAll(newName.settle());
    view.seen().forEach(this::bringUp);
    if (view.isSingle()) {
      steps.addAll(new SingleReplica(view, context).steps());
      return List.copyOf(steps);
    }
    connect();
    synchronise();
    boolean isBeingBuilt = isApart() || !(firstSync instanceof InitialSync.NotNeeded);
    new PrimaryPlacement(view, isBeingBuilt)
        .steps().stream()
            .filter(step -> !view.declared().isShared() || !context.isInStandby(step.node()))
            .forEach(steps::add);
    awaitLast();
    if (firstSync instanceof InitialSync.NotNeeded) {
      steps.addAll(new MetadataOffsetMarker(view, context).notes());
    }
    if (!isBeingBuilt) {
      steps.addAll(new DrbdGrowth(view, context).steps());
    }
    return List.copyOf(steps);
  }

  private void bringUp(ResourceView.OnNode on) {
    if (on.minor().isEmpty()) {
      steps.add(up(on));
    } else if (adoption.isFor(on)) {
      steps.add(
          adoption.step(
              on,
              upStep(
                  on,
                  "Switch the running resource to Cairn's settings and unit",
                  "it was set up by hand; a disk that gets another path is reattached, and resynchronizes its recent writes")));
    } else if (!view.isBroughtUp(on)) {
      steps.add(
          upStep(
                  on,
                  "Bring the resource up through its systemd unit",
                  "the resource is up, but its unit is not active")
              .mark(PlanSymbol.CHANGE)
              .runs(DrbdCommands.adoptUp(view.name()))
              .check(view.guards().isUp())
              .build());
    } else if (on.isDiskless() && on.isNew()) {
      steps.add(
          upStep(
                  on,
                  "Attach the new disk, for a resync from the peer",
                  "the backing disk was replaced")
              .mark(PlanSymbol.CHANGE)
              .guard(view.guards().isTheOneMeant())
              .guard(view.guards().isDisklessWithGoodPeer())
              .runs(DrbdCommands.adjust(view.declared()))
              .check(view.guards().isUp())
              .build());
    } else if (newName.isFor(on)) {
      steps.add(
          newName.attach(
              on,
              upStep(
                  on,
                  "Attach the backing disk under its new name",
                  "drbdadm takes the old name for another disk")));
    } else if (setup.whyWritten(on).isPresent()
        || on.known().settings() == ResourceFacts.Settings.NOT_YET) {
      steps.add(
          upStep(
                  on,
                  "Adjust the resource to the changed settings",
                  "its configuration file is rewritten")
              .mark(PlanSymbol.CHANGE)
              .guard(view.guards().isTheOneMeant())
              .runs(address.adjust(on))
              .check(view.guards().isUp())
              .build());
    } else if (address.isMissing(on)) {
      steps.add(
          upStep(
                  on,
                  "Restore the floating IP for the connection from " + view.peerOf(on.node()),
                  "the address is missing on this node")
              .mark(PlanSymbol.CHANGE)
              .guard(view.guards().isTheOneMeant())
              .runs(address.adjust(on))
              .check(address.isThere())
              .check(view.guards().isUp())
              .build());
    } else if (on.isStandAlone() && !view.isSingle()) {
      steps.add(
          upStep(on, "Connect to the peer", "the resource is StandAlone")
              .mark(PlanSymbol.CHANGE)
              .guard(view.guards().isTheOneMeant())
              .runs(DrbdCommands.adjust(view.declared()))
              .check(view.guards().isUp())
              .build());
    }
  }

  private Step up(ResourceView.OnNode on) {
    Optional<ReplicaRebuild> here = rebuild.filter(one -> one.to().equals(on));
    Step.Builder step =
        upStep(
            on,
            "Bring the resource up"
                + here.map(one -> ", for the resync from " + one.from().node()).orElse(""),
            here.map(ReplicaRebuild::why).orElse("the resource is down" + on.facts().whatFailed()));
    // with new metadata the replica can only become the sync target
    here.ifPresent(_ -> step.guard(view.guards().isJustCreated()));
    return step.runs(DrbdCommands.bringUp(view.name(), on.facts().failedNetwork()))
        .check(view.guards().isUp())
        .build();
  }

  private Step.Builder upStep(ResourceView.OnNode on, String intent, String why) {
    NodeName node = on.node();
    Step.Builder step = Step.layer(view.name(), "up", node);
    if (view.needsInsertion() && !view.lowerActive(node).isEmpty()) {
      // after a reboot, the units of the lower resource start the stacked one
      LayerName lower = view.near().orElseThrow().lower();
      context
          .cluster()
          .nodesOf(context.cluster().layer(lower))
          .forEach(each -> step.needs(ResourceSetup.configured(lower, each)));
    } else if (view.needsInsertion()) {
      // the active stack is not stopped before the third node is ready
      step.provides(Condition.readyForInsertion(view.name(), view.near().orElseThrow().active()));
    }
    return step.says(intent, why)
        .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
        .needs(Condition.tunnels(node, context.cluster()))
        .needs(NodeCondition.HOSTS.on(node), NodeSetup.done(node), NodeSetup.commonReplaced(node))
        .needs(context.belowReady(view.declared(), node))
        .needs(view.lowerActive(node))
        .needs(
            ResourceSetup.configured(view.name(), node), ResourceSetup.metadata(view.name(), node))
        .provides(up(view.name(), node));
  }

  private void connect() {
    if (!isApart()) {
      return;
    }
    NodeName node = rebuild.map(one -> one.from().node()).orElseGet(() -> view.nodes().getFirst());
    Step.Builder step =
        Step.layer(view.name(), "connect", node)
            .says("Wait until both nodes are connected", whyApart())
            .runs(view.waits().connection())
            .check(view.guards().isTheOneMeant())
            .check(view.guards().isConnected())
            .provides(connected(view.name()));
    rebuild.ifPresent(_ -> step.check(view.guards().isUpToDateHere()));
    view.nodes().forEach(one -> step.needs(up(view.name(), one)));
    if (firstSync instanceof InitialSync.NotNeeded) {
      step.provides(ready().toArray(Condition[]::new));
    }
    steps.add(step.build());
  }

  /** Whether the nodes cannot connect until a step of this plan brings one of them up. */
  private boolean isApart() {
    return view.seen().stream().anyMatch(on -> on.minor().isEmpty() || on.isStandAlone());
  }

  private String whyApart() {
    return view.seen().stream().anyMatch(on -> on.minor().isEmpty())
        ? "the resource was not up on both"
        : "one node is StandAlone";
  }

  private List<Condition> ready() {
    return view.nodes().stream().map(node -> Condition.ready(view.name(), node)).toList();
  }

  private void synchronise() {
    switch (firstSync) {
      case InitialSync.NotNeeded _ -> {}
      case InitialSync.Skip(var why) -> steps.add(skip(why));
      case InitialSync.From from -> steps.add(syncFrom(from));
    }
  }

  /**
   * Reconnects afterwards, because until then this node caches the peer's just-created generation
   * identifiers. As a sync target, for example after a resize, it would adopt them (drbd_worker.c
   * of 8.4.11, {@code drbd_resync_finished}), and need a full sync at the next connect.
   */
  private Step skip(String why) {
    NodeName node = view.active().getFirst();
    return firstSyncStep("skip-sync", node)
        .says("Skip the initial sync", why)
        .runs(view.bitmap(context).clearAndDisconnect())
        .runs(Command.exec("drbdadm", "connect", view.name().text()))
        .runs(view.waits().connection())
        .check(view.guards().isUpToDateOnBoth())
        .build();
  }

  private Step syncFrom(InitialSync.From from) {
    return firstSyncStep("first-sync", from.source())
        .says("Start the initial sync, from this node to " + view.peerOf(from.source()), from.why())
        .runs(DrbdCommands.declareUpToDate(view.name()))
        .check(view.guards().isUpToDateHere())
        .build();
  }

  private Step.Builder firstSyncStep(String verb, NodeName node) {
    return Step.layer(view.name(), verb, node)
        .effect(Effect.DESTRUCTIVE)
        .guard(view.guards().isTheOneMeant())
        .guard(view.guards().isNewOnBoth())
        .guard(view.guards().isJustCreated())
        .needs(connected(view.name()))
        .provides(ready().toArray(Condition[]::new));
  }

  /** Waits for a sync that this plan starts only after all other steps on that node. */
  private void awaitLast() {
    boolean startsSync =
        firstSync instanceof InitialSync.From
            || (firstSync instanceof InitialSync.NotNeeded
                && view.seen().stream().anyMatch(ResourceView.OnNode::isNew));
    if (!startsSync) {
      return;
    }
    NodeName node = view.peerOf(view.active().getFirst());
    List<Condition> up = view.nodes().stream().map(one -> up(view.name(), one)).toList();
    Condition copied = ClusterCondition.COPIED.of(view.name());
    steps.add(
        Step.layer(view.name(), "await-sync", node)
            .says(
                rebuild
                    .map(
                        one ->
                            "Wait for the full resync from %s to %s"
                                .formatted(one.from().node(), one.to().node()))
                    .orElse("Wait until both replicas are in sync"),
                rebuild.map(ReplicaRebuild::why).orElse("this is the initial sync")
                    + setup.resyncDuration())
            .runs(view.waits().sync())
            .check(view.guards().isUpToDateOnBoth())
            .needs(ready())
            .needs(up)
            .needs(PlannedActivations.withPartOn(node, context))
            .provides(copied)
            .build());
    rebuild.flatMap(one -> one.revokeStartAlone(copied)).ifPresent(steps::add);
  }
}
