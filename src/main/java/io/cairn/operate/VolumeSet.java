package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.Quiescable;
import io.cairn.contract.QuiesceHooks;
import io.cairn.contract.snapshot.QuiesceGroup;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.engine.lvm.check.SnapshotAutoextend;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Plan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A set of volumes that are snapshotted together, with all layers over them.
 *
 * <p>The replicas of a DRBD resource are snapshotted, metadata included, while everything over it
 * is quiesced and no write is in flight. The result is the same as if all nodes had lost power at
 * that moment.
 */
record VolumeSet(SnapshotTarget.Volumes volumes, Context context) {
  private static final DrbdEngine DRBD = new DrbdEngine();

  private Cluster cluster() {
    return context.cluster();
  }

  private List<VolumeSnapshots> each() {
    return volumes.each(context);
  }

  /** Everything over the volumes, bottom up. */
  List<Layer> over() {
    Set<Layer> over = new LinkedHashSet<>();
    volumes.all().forEach(volume -> over.addAll(cluster().upFrom(volume)));
    over.removeAll(volumes.all());
    return cluster().bottomUp().stream().filter(over::contains).toList();
  }

  private List<LayerState> states(Layer layer) {
    return context.engines().of(layer).states(context).stream()
        .filter(state -> state.layer().equals(layer.name()))
        .toList();
  }

  /** Replicas that are out of sync cannot give a consistent snapshot. */
  Optional<Answer> apart() {
    for (Drbd resource : volumes.resources()) {
      for (LayerState state : states(resource)) {
        if (state.health() != Health.OK) {
          return Optional.of(
              new Refusal(
                  "%s on %s is %s%s: its replicas are not in sync."
                      .formatted(
                          resource.name(),
                          state.node(),
                          state.role(),
                          state.detail().isEmpty() ? "" : ", " + state.detail()),
                  "Wait until 'cairn status' shows it in sync, or fix the problem that it reports."));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The active layers over the volumes, by node, in quiesce order: top down, because an upper layer
   * writes to the lower one until it is quiesced. LVM itself freezes a file system directly on a
   * volume, and fails if that is already frozen.
   */
  private Map<NodeName, List<QuiesceHooks>> inUse() {
    Map<NodeName, List<QuiesceHooks>> inUse = new LinkedHashMap<>();
    for (Layer layer : over().reversed()) {
      if (layer instanceof FileSystem
          && cluster().lowerLayers(layer).stream().anyMatch(volumes.all()::contains)) {
        continue;
      }
      states(layer).stream()
          .filter(LayerState::isInUse)
          .forEach(
              state ->
                  context
                      .engines()
                      .of(layer, Quiescable.class)
                      .flatMap(engine -> engine.quiesceHooks(layer, state.node(), context))
                      .ifPresent(
                          still ->
                              inUse
                                  .computeIfAbsent(state.node(), _ -> new ArrayList<>())
                                  .add(still)));
    }
    return inUse;
  }

  private LayerName subject() {
    return volumes.resources().isEmpty()
        ? volumes.all().iterator().next().name()
        : volumes.resources().getLast().name();
  }

  Answer take(SnapshotName name, SnapshotCowSize cowSize) {
    List<QuiesceGroup> still =
        inUse().entrySet().stream()
            .map(one -> new QuiesceGroup(subject(), one.getValue(), one.getKey()))
            .toList();
    List<Step> drain =
        volumes.resources().reversed().stream()
            .flatMap(resource -> DRBD.drain(resource, context).stream())
            .toList();
    Plan resume = Plan.of(still.stream().map(QuiesceGroup::resume).toList());
    Plan plan =
        Plan.of(letGrow(cowSize))
            .then(Plan.of(still.stream().map(QuiesceGroup::hold).toList()))
            .then(Plan.of(drain))
            .then(Plan.of(each().stream().map(volume -> volume.take(name, cowSize)).toList()))
            .then(resume);
    return new Answer.Possible(plan, resume, Optional.empty());
  }

  /** Enables the automatic extension of snapshots, on every node that the volumes can move to. */
  private List<Step> letGrow(SnapshotCowSize cowSize) {
    return each().stream()
        .filter(volume -> volume.isToGrow(cowSize))
        .flatMap(volume -> cluster().nodesOf(volume.volume()).stream())
        .distinct()
        .flatMap(node -> new SnapshotAutoextend(node, context).allow().stream())
        .toList();
  }
}
