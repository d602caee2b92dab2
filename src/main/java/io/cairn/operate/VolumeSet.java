package io.cairn.operate;

import io.cairn.engine.Context;
import io.cairn.engine.Health;
import io.cairn.engine.LayerState;
import io.cairn.engine.OmittedLayers;
import io.cairn.engine.Quiescable;
import io.cairn.engine.QuiesceHooks;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.engine.lvm.check.SnapshotAutoextend;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.snapshot.QuiesceGroup;
import io.cairn.engine.snapshot.Snapshot;
import io.cairn.engine.snapshot.SnapshotName;
import io.cairn.engine.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Plan;
import io.cairn.plan.Selection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A set of volumes that are snapshotted and restored together, with all layers over them.
 *
 * <p>The replicas of a DRBD resource are snapshotted, metadata included, while everything over it
 * is quiesced and no write is in flight. The result is the same as if all nodes had lost power at
 * that moment, and DRBD recovers from a restore in the same way: only the blocks in its activity
 * log are resynced from the former primary (User's Guide 8.4, "The Activity Log").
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
  private List<Layer> over() {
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
    for (Layer.Drbd resource : volumes.resources()) {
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
      if (layer instanceof Layer.FileSystem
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

  /**
   * Refuses if a layer over the volumes cannot be stopped: a group that does not move is never
   * deactivated.
   */
  Optional<Answer> cannotStop() {
    return over().stream()
        .filter(Layer.VolumeGroup.class::isInstance)
        .filter(group -> cluster().mobility(group) instanceof Mobility.Fixed)
        .findFirst()
        .map(
            group ->
                new Refusal(
                    group.name() + " is over it, and Cairn cannot stop that layer.",
                    "Restore a volume higher in the stack."));
  }

  Optional<Answer> hasOmittedLayers() {
    return OmittedLayers.obstacle(over(), context)
        .map(why -> new Refusal(why, OmittedLayers.CORRECTION));
  }

  /** Refuses while a client has cached blocks of the volumes. */
  Optional<Answer> hasClients() {
    return over().stream()
        .flatMap(layer -> context.restoreObstacle(layer).stream())
        .findFirst()
        .map(why -> new Refusal(why, "Unmount the disk on the initiator, and log out."));
  }

  /** Stops everything over the volumes, restores them, and starts everything again. */
  Answer rollBack(SnapshotName name) {
    SnapshotName keep = keep();
    Plan back =
        Plan.of(
            each().stream()
                .map(
                    volume ->
                        isBack(volume, name)
                            ? volume.retake(name, taken(name))
                            : volume.rollBack(name, keep))
                .toList());
    return volumes.resources().isEmpty() ? alone(back) : replicas(back, name);
  }

  /**
   * Whether that replica was already restored by an interrupted restore. Its resource has been kept
   * down since, so nothing was written.
   */
  boolean isBack(VolumeSnapshots volume, SnapshotName name) {
    return !volume.has(name)
        && volumes.resources().stream()
            .flatMap(resource -> DRBD.goingBackTo(resource, volume.node(), context).stream())
            .anyMatch(name::equals);
  }

  /**
   * Refuses to delete a snapshot that an unfinished restore needs. Without the snapshot, its
   * replica would count as restored: see {@link #isBack}.
   */
  Optional<Answer> neededToGoBack(SnapshotName name) {
    return volumes.resources().stream()
        .filter(
            resource ->
                volumes.byNode().keySet().stream()
                    .flatMap(node -> DRBD.goingBackTo(resource, node, context).stream())
                    .anyMatch(name::equals))
        .findFirst()
        .map(
            resource ->
                new Refusal(
                    "%s is being restored to %s, and not all replicas are restored yet."
                        .formatted(resource.name(), name),
                    "Finish that restore first: cairn snapshot restore %s %s"
                        .formatted(resource.name(), name)));
  }

  private Optional<String> taken(SnapshotName name) {
    return each().stream()
        .flatMap(volume -> volume.all().stream())
        .filter(snapshot -> snapshot.name().equals(name))
        .map(Snapshot::created)
        .findFirst();
  }

  /** Uses the same name on every node, so that the kept state can also be restored as one. */
  private SnapshotName keep() {
    Set<String> taken =
        each().stream()
            .flatMap(volume -> volume.all().stream())
            .map(snapshot -> snapshot.name().text())
            .collect(Collectors.toSet());
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> "before-restore-" + number)
        .filter(name -> !taken.contains(name))
        .findFirst()
        .map(SnapshotName::new)
        .orElseThrow();
  }

  private Answer alone(Plan back) {
    List<Step> stops = new ArrayList<>();
    List<Step> starts = new ArrayList<>();
    for (NodeName node : volumes.byNode().keySet()) {
      for (Layer layer : over().reversed()) {
        stops.addAll(context.stop(layer, node));
      }
      for (Layer layer : over()) {
        starts.addAll(context.start(layer, node));
      }
    }
    return new Answer.Possible(
        Plan.of(stops).then(back).then(Plan.of(starts)), Plan.EMPTY, Optional.empty());
  }

  private Answer replicas(Plan back, SnapshotName name) {
    Plan plan = Plan.EMPTY;
    for (Layer.Drbd resource : volumes.resources().reversed()) {
      plan = plan.then(Plan.of(stops(resource)));
    }
    plan =
        plan.then(
            Plan.of(each().stream().flatMap(volume -> volume.verify(name).stream()).toList()));
    for (Layer.Drbd resource : volumes.resources().reversed()) {
      plan = plan.then(Plan.of(DRBD.takeDown(resource, name, context)));
    }
    Plan up =
        Plan.of(
            volumes.resources().stream()
                .flatMap(resource -> DRBD.allowUp(resource, context).stream())
                .toList());
    Set<LayerName> rest = new LinkedHashSet<>();
    over().forEach(layer -> rest.add(layer.name()));
    return new Answer.Possible(
        plan.then(back).then(up), Plan.EMPTY, Optional.of(new Selection(Set.of(), rest)));
  }

  /**
   * Stops the layers over the resource. It is not demoted, which would make the node forget that it
   * is the primary.
   */
  private List<Step> stops(Layer.Drbd resource) {
    List<Step> stops = new ArrayList<>();
    for (NodeName node : ResourceRelocation.primaries(context, resource)) {
      for (Layer layer : cluster().movingWith(resource).reversed()) {
        if (!layer.equals(resource) && cluster().downFrom(layer).contains(resource)) {
          stops.addAll(context.stop(layer, node));
        }
      }
    }
    return stops;
  }
}
