package io.cairn.run;

import io.cairn.contract.Context;
import io.cairn.contract.NodeLifecycle;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.drill.Drill;
import io.cairn.drill.Failure;
import io.cairn.engine.address.AddressMove;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lxc.ContainerClone;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.engine.pacemaker.WitnessBlock;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.handover.ReleasePlanner;
import io.cairn.operate.ClusterConnection;
import io.cairn.operate.Destroy;
import io.cairn.operate.InPlaceRestore;
import io.cairn.operate.LayerControl;
import io.cairn.operate.ManualFailover;
import io.cairn.operate.Move;
import io.cairn.operate.NodeReplacement;
import io.cairn.operate.Recovery;
import io.cairn.operate.ReleaseUpgrade;
import io.cairn.operate.Shutdown;
import io.cairn.operate.Snapshots;
import io.cairn.operate.Upgrade;
import io.cairn.operate.VmMove;
import io.cairn.plan.Plan;
import io.cairn.protect.ProtectionUndo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of the operations that a surveyed cluster allows, for every layer and node. */
final class OperationSteps {
  private final Context context;
  private final Cluster cluster;
  private final ClusterConnection offline;
  private final List<Step> steps = new ArrayList<>();

  private OperationSteps(Context context) {
    this.context = context;
    this.cluster = context.cluster();
    this.offline = new ClusterConnection(cluster, context.engines(), List.of(), new Unwatched());
  }

  static List<Step> of(Context context) {
    OperationSteps all = new OperationSteps(context);
    all.collect();
    return all.steps;
  }

  private void collect() {
    List<NodeName> reachable = new Shutdown(context).reachableNodes();
    for (Layer layer : cluster.topDown()) {
      control(layer);
      snapshots(layer);
      destroy(layer);
      for (NodeName node : reachable) {
        if (cluster.nodesOf(layer).contains(node)) {
          move(layer, node);
          recover(layer, node);
        }
      }
    }
    for (NodeName node : reachable) {
      maintain(node);
      drills(node);
    }
    cluster.backup().ifPresent(backup -> backups(BackupOperations.all(cluster, backup)));
    add(new Shutdown(context).plan());
    reachable.stream().limit(1).forEach(this::upgrade);
    handBack();
    steps.addAll(MaintenanceMode.begin(MaintenanceMode.touchedBy(steps, context), context));
    steps.addAll(MaintenanceMode.end(context));
  }

  private void control(Layer layer) {
    if (LayerControl.supports(layer)) {
      LayerControl control = new LayerControl(context, layer);
      add(control.markStopped("admin"), control.stop(), control.start(), control.restart());
      add(control.pause("admin"), control.startPaused("admin"), control.resume());
    }
  }

  private void snapshots(Layer layer) {
    Snapshots snapshots = new Snapshots(context);
    if (!snapshots.supports(layer)) {
      return;
    }
    add(snapshots.create(layer, new SnapshotName("new"), new SnapshotCowSize.Whole()));
    for (Snapshot snapshot : snapshots.of(layer)) {
      add(snapshots.restore(layer, snapshot.name()));
      add(snapshots.delete(layer, snapshot.name()));
    }
    ContainerClone.of(layer, new LayerName("copy"), Optional.empty())
        .ifPresent(clone -> add(snapshots.clone(clone, Optional.empty())));
  }

  /** The destruction of a lowest layer includes that of all layers over it. */
  private void destroy(Layer layer) {
    Set<LayerName> named = Set.of(layer.name());
    Context allowed = new Context(cluster, context.observed(), context.engines(), named);
    if (cluster.lowerLayers(layer).isEmpty()
        && Destroy.plan(allowed, named, named) instanceof Destroy.Feasibility.Possible destroy) {
      add(destroy.plan());
    }
  }

  private void move(Layer layer, NodeName to) {
    if (layer instanceof Vip address && AddressMove.isMovable(layer, cluster)) {
      steps.addAll(new AddressMove(address, context).steps(to));
    }
    if (layer instanceof Drbd
        && Move.plan(context, layer, to, Move.Mode.LIVE)
            instanceof Move.Feasibility.Possible move) {
      add(move.plan());
      if (move.vm().orElse(null) instanceof VmMove.Live(var migration)) {
        steps.add(migration.cancel(to));
      }
    }
  }

  private void recover(Layer layer, NodeName node) {
    if (NodeReplacement.lostDevice(context, layer, node)
        instanceof NodeReplacement.DeviceRemoval.Possible removal) {
      add(removal.plan());
    }
    if (layer instanceof Drbd resource) {
      var word =
          new ManualFailover.Word(context.observed().unreachable().keySet(), Set.of(resource));
      if (ManualFailover.plan(offline, context, layer, node, word)
          instanceof ManualFailover.Feasibility.Possible failover) {
        add(failover.plan());
        steps.addAll(new WitnessBlock(context).block(failover.toBlock()));
      }
      add(Recovery.verify(context, resource));
      if (Recovery.splitBrain(context, resource).isPresent()) {
        add(Recovery.resolve(context, Recovery.splitBrains(context, resource), node));
      }
    }
  }

  private void maintain(NodeName node) {
    add(Recovery.rejoin(context, node));
    steps.addAll(PacemakerOperations.standby(node, true, context));
    steps.addAll(PacemakerOperations.standby(node, false, context));
    context
        .engines()
        .implementing(NodeLifecycle.class)
        .forEach(engine -> steps.addAll(engine.beforeUpgrade(node, context)));
  }

  private void upgrade(NodeName node) {
    ReleaseUpgrade release = new ReleaseUpgrade(offline, node);
    steps.addAll(List.of(release.prepare(context.engines()), release.preventResetLoop()));
    add(
        release.install(),
        release.reboot(),
        release.finish(),
        new Upgrade(offline, node).packages());
  }

  private void drills(NodeName node) {
    for (Failure failure : Failure.values()) {
      Drill drill = new Drill(cluster, failure, node, Recovery.inUse(context, node));
      if (drill.impossible().isEmpty()) {
        steps.addAll(drill.steps());
      }
    }
  }

  private void backups(List<Layer> layers) {
    steps.addAll(BackupOperations.run(layers, context));
    steps.addAll(BackupOperations.verify(layers, context));
    for (Layer layer : layers) {
      if (InPlaceRestore.of(layer, "latest", context, List::of)
          instanceof InPlaceRestore.Feasibility.Possible restore) {
        add(restore.whole());
      }
    }
  }

  private void handBack() {
    ProtectionUndo undo = new ProtectionUndo(context);
    if (undo.obstacle().isEmpty()) {
      steps.addAll(undo.steps());
    }
    ReleasePlanner release = new ReleasePlanner(context);
    if (release.obstacle().isEmpty()) {
      steps.addAll(release.steps());
    }
  }

  private void add(Snapshots.Answer answer) {
    if (answer instanceof Snapshots.Answer.Possible possible) {
      add(possible.plan(), possible.cleanup());
    }
  }

  private void add(Plan... plans) {
    Stream.of(plans).forEach(plan -> steps.addAll(plan.steps()));
  }

  private record Unwatched() implements ClusterConnection.Watcher {
    @Override
    public Journal journal() {
      throw new AssertionError("nothing runs");
    }

    @Override
    public void begins(Plan plan) {}

    @Override
    public void saw(RunEvent event) {}

    @Override
    public boolean isStopped() {
      return false;
    }
  }
}
