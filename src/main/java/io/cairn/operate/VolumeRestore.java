package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.DrbdEngine;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.operate.Snapshots.Answer;
import io.cairn.plan.Plan;
import io.cairn.plan.Selection;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The rollback of a {@link VolumeSet}. DRBD recovers as after a power loss on all nodes: only the
 * blocks in its activity log are resynced from the former primary (User's Guide 8.4, "The Activity
 * Log").
 *
 * <p>A scheduled snapshot exists on one replica only. That one is rolled back, and the others are
 * resynced from it in full.
 */
record VolumeRestore(SnapshotTarget.Volumes volumes, Context context) {
  private static final DrbdEngine DRBD = new DrbdEngine();

  private Cluster cluster() {
    return context.cluster();
  }

  private List<VolumeSnapshots> each() {
    return volumes.each(context);
  }

  private List<Layer> over() {
    return new VolumeSet(volumes, context).over();
  }

  /**
   * Refuses if a layer over the volumes cannot be stopped: a group that does not move is never
   * deactivated.
   */
  Optional<Answer> cannotStop() {
    return over().stream()
        .filter(VolumeGroup.class::isInstance)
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
    List<Step> keeps =
        others(name).stream()
            .filter(volume -> !volume.has(keep))
            .map(volume -> volume.take(keep, new SnapshotCowSize.Whole()))
            .toList();
    List<Step> merges =
        origins(name).stream()
            .map(
                volume ->
                    isBack(volume, name)
                        ? volume.retake(name, taken(name))
                        : volume.rollBack(name, keep))
            .toList();
    List<Step> invalidations =
        others(name).stream()
            .map(VolumeSnapshots::node)
            .map(
                node ->
                    DRBD.invalidate(
                        resourceOn(node).orElseThrow(), node, owner(name).orElseThrow(), context))
            .toList();
    Plan back = Plan.of(keeps).then(Plan.of(merges)).then(Plan.of(invalidations));
    return volumes.resources().isEmpty() ? alone(back) : replicas(back, name, keep);
  }

  /** The only node that has the snapshot, if it is a scheduled one of a replica. */
  private Optional<NodeName> owner(SnapshotName name) {
    return volumes.byNode().keySet().stream()
        .filter(node -> !volumes.resources().isEmpty() && name.isOfReplicaOn(node))
        .findFirst();
  }

  /** The volumes that are rolled back. */
  List<VolumeSnapshots> origins(SnapshotName name) {
    return each().stream()
        .filter(volume -> owner(name).map(volume.node()::equals).orElse(true))
        .toList();
  }

  /** The replicas that are resynced instead. */
  private List<VolumeSnapshots> others(SnapshotName name) {
    return each().stream()
        .filter(volume -> owner(name).filter(node -> !node.equals(volume.node())).isPresent())
        .toList();
  }

  /** A schedule that did not know the resource has given one name to different moments. */
  Optional<Answer> isUncoordinated(SnapshotName name) {
    return !volumes.resources().isEmpty() && name.isOfSchedule() && owner(name).isEmpty()
        ? Optional.of(
            new Refusal(
                name
                    + " was taken while the resource was not in the cluster file, so its replicas may differ.",
                "Restore another snapshot."))
        : Optional.empty();
  }

  /** Refuses unless the replicas that are resynced can keep their current state. */
  Optional<Answer> cannotKeep(SnapshotName name) {
    SnapshotName keep = keep();
    return others(name).stream()
        .filter(volume -> !volume.has(keep))
        .flatMap(volume -> volume.toTake(keep, new SnapshotCowSize.Whole()).stream())
        .findFirst()
        .map(found -> new Refusal(found.why(), found.correction()));
  }

  /** The node that is promoted afterwards must have the data, or wait for the whole resync. */
  Optional<Answer> isActiveElsewhere(SnapshotName name) {
    return owner(name)
        .filter(owner -> !isUnderWay(name, owner))
        .filter(
            owner ->
                volumes.resources().stream()
                    .anyMatch(resource -> !context.activeOn(resource).contains(owner)))
        .map(
            owner ->
                new Refusal(
                    "only %s has snapshot %s, and %s is not active there."
                        .formatted(owner, name, volumes.resources().getLast().name()),
                    "Restore a snapshot of the active node, or first: cairn move %s %s"
                        .formatted(volumes.resources().getLast().name(), owner)));
  }

  /**
   * Whether that replica was already restored by an interrupted restore. Its resource has been kept
   * down since, so nothing was written.
   */
  boolean isBack(VolumeSnapshots volume, SnapshotName name) {
    return !volume.has(name) && isUnderWay(name, volume.node());
  }

  private boolean isUnderWay(SnapshotName name, NodeName node) {
    return volumes.resources().stream()
        .flatMap(resource -> DRBD.goingBackTo(resource, node, context).stream())
        .anyMatch(name::equals);
  }

  /**
   * Refuses to delete a snapshot that an unfinished restore needs. Without the snapshot, its
   * replica would count as restored: see {@link #isBack}. Without the kept state, the repeated
   * restore would keep rolled-back and current replicas under one name: see {@link #keep}.
   */
  Optional<Answer> neededToGoBack(SnapshotName name) {
    for (Drbd resource : volumes.resources()) {
      for (NodeName node : volumes.byNode().keySet()) {
        Optional<SnapshotName> target = DRBD.goingBackTo(resource, node, context);
        if (target.isPresent()
            && (name.equals(target.get())
                || DRBD.keeping(resource, node, context).equals(Optional.of(name)))) {
          return Optional.of(
              new Refusal(
                  "%s is being restored to %s, and not all replicas are restored yet."
                      .formatted(resource.name(), target.get()),
                  "Finish that restore first: cairn snapshot restore %s %s"
                      .formatted(resource.name(), target.get())));
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> taken(SnapshotName name) {
    return each().stream()
        .flatMap(volume -> volume.all().stream())
        .filter(snapshot -> snapshot.name().equals(name))
        .map(Snapshot::created)
        .findFirst();
  }

  /**
   * The same name on every node, so that the kept state can also be restored as one. An interrupted
   * rollback continues with its name: a new one would cover rolled-back and current replicas, which
   * DRBD can take for identical. No replica is changed until all nodes have recorded the name, and
   * no record is removed until all replicas are changed.
   */
  private SnapshotName keep() {
    List<Optional<SnapshotName>> recorded =
        volumes.byNode().keySet().stream()
            .map(node -> resourceOn(node).flatMap(it -> DRBD.keeping(it, node, context)))
            .distinct()
            .toList();
    return recorded.getFirst().filter(_ -> recorded.size() == 1).orElseGet(this::unusedName);
  }

  /** The resource that the volume of that node backs. */
  private Optional<Drbd> resourceOn(NodeName node) {
    return volumes.resources().stream()
        .filter(resource -> cluster().nodesOf(resource).contains(node))
        .findFirst();
  }

  private SnapshotName unusedName() {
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

  private Answer replicas(Plan back, SnapshotName name, SnapshotName keep) {
    Plan plan = Plan.EMPTY;
    for (Drbd resource : volumes.resources().reversed()) {
      plan = plan.then(Plan.of(stops(resource)));
    }
    plan =
        plan.then(
            Plan.of(each().stream().flatMap(volume -> volume.verify(name).stream()).toList()));
    for (Drbd resource : volumes.resources().reversed()) {
      plan = plan.then(Plan.of(DRBD.takeDown(resource, name, keep, context)));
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
  private List<Step> stops(Drbd resource) {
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
