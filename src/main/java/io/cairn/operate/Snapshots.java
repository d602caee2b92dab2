package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import io.cairn.engine.filesystem.CloneIdentity;
import io.cairn.engine.lvm.ThinClone;
import io.cairn.engine.lvm.VolumeSnapshots;
import io.cairn.engine.lvm.VolumeSnapshots.Obstacle;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lxc.ContainerClone;
import io.cairn.engine.lxc.SubvolumeSnapshots;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import io.cairn.plan.Plan;
import io.cairn.plan.Selection;
import io.cairn.run.Runner;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The snapshot operations for Btrfs subvolumes, LVM volumes, and all replicas of a DRBD resource at
 * one point in time. A snapshot is not a backup: it is on the same disk.
 */
public final class Snapshots {
  private final Context context;

  /** Snapshots as one survey shows them. */
  public Snapshots(Context context) {
    this.context = context;
  }

  /** The result of planning a request. */
  public sealed interface Answer permits Answer.Possible, Refusal {
    /**
     * A feasible request, with its plan.
     *
     * @param cleanup the cleanup to run at once if the plan ends early
     * @param rest the layers that an apply must start again afterwards
     */
    record Possible(Plan plan, Plan cleanup, Optional<Selection> rest) implements Answer {}
  }

  /** Runs an answer's plan, and its cleanup if the plan ends early. */
  public static Runner.Report run(ClusterConnection site, Answer.Possible possible) {
    Runner.Report report = site.run(possible.plan());
    if (!report.isComplete() && !possible.cleanup().isEmpty()) {
      site.runThrough(possible.cleanup());
    }
    return report;
  }

  /** The layer's snapshots on every node that shows some, the oldest first on each. */
  public List<Snapshot> of(Layer layer) {
    return switch (SnapshotTarget.of(layer, context)) {
      case SnapshotTarget.Subvolumes _ -> new SubvolumeSnapshots(context).of(layer);
      case SnapshotTarget.Volumes volumes ->
          volumes(volumes).flatMap(volume -> volume.all().stream()).toList();
      case SnapshotTarget.Nothing _ -> List.of();
    };
  }

  public Cluster cluster() {
    return context.cluster();
  }

  /** Whether snapshots can be taken of the layer. */
  public boolean supports(Layer layer) {
    return !(SnapshotTarget.of(layer, context) instanceof SnapshotTarget.Nothing);
  }

  /** All snapshots in the cluster, each once. */
  public List<Snapshot> all() {
    return context.cluster().layers().values().stream()
        .flatMap(layer -> of(layer).stream())
        .distinct()
        .toList();
  }

  private Stream<VolumeSnapshots> volumes(SnapshotTarget.Volumes volumes) {
    return volumes.each(context).stream();
  }

  /**
   * Takes a snapshot online.
   *
   * @param cowSize the copy-on-write space for thick volumes
   */
  public Answer create(Layer layer, SnapshotName name, SnapshotCowSize cowSize) {
    if (name.isOfSchedule()) {
      return new Refusal(
          "Names that begin with '" + name + "' are reserved for scheduled snapshots.",
          "Choose another name.");
    }
    return switch (SnapshotTarget.of(layer, context)) {
      case SnapshotTarget.Subvolumes _ when cowSize instanceof SnapshotCowSize.Growing ->
          new Refusal(
              "Snapshots of " + layer.name() + " allocate space from its btrfs on demand.",
              "Leave --size out.");
      case SnapshotTarget.Subvolumes _ ->
          subvolumes(new SubvolumeSnapshots(context).create(layer, name));
      case SnapshotTarget.Volumes volumes ->
          silent(volumes)
              .or(() -> there(volumes, name))
              .or(() -> obstacle(volumes(volumes), volume -> volume.toTake(name, cowSize)))
              .or(() -> new VolumeSet(volumes, context).apart())
              .orElseGet(() -> new VolumeSet(volumes, context).take(name, cowSize));
      case SnapshotTarget.Nothing(var why, var correction) -> new Refusal(why, correction);
    };
  }

  /** Restores a snapshot; running layers are stopped before and started after. */
  public Answer restore(Layer layer, SnapshotName name) {
    return switch (SnapshotTarget.of(layer, context)) {
      case SnapshotTarget.Subvolumes _ ->
          subvolumes(new SubvolumeSnapshots(context).restore(layer, name));
      case SnapshotTarget.Volumes volumes ->
          sharedData(layer, volumes)
              .or(() -> silent(volumes))
              .orElseGet(() -> restore(layer, volumes, name));
      case SnapshotTarget.Nothing(var why, var correction) -> new Refusal(why, correction);
    };
  }

  private Optional<Answer> sharedData(Layer named, SnapshotTarget.Volumes volumes) {
    return neighbors(named, volumes)
        .map(
            others ->
                new Refusal(
                    "the snapshot would also roll back the data of " + others + ".",
                    "To restore them together, name their volume: "
                        + volumes.all().iterator().next().name()));
  }

  private Optional<Answer> sharedSnapshot(Layer named, SnapshotTarget.Volumes volumes) {
    return neighbors(named, volumes)
        .map(
            others ->
                new Refusal(
                    named.name() + " shares its snapshots with " + others + ".",
                    "To delete the snapshot for all of them, name their volume: "
                        + volumes.all().iterator().next().name()));
  }

  /**
   * The other workloads on a workload's volumes: its name must not approve the loss of their data.
   */
  private Optional<String> neighbors(Layer named, SnapshotTarget.Volumes volumes) {
    Cluster cluster = context.cluster();
    List<Layer> storage =
        volumes.all().stream()
            .flatMap(volume -> cluster.upFrom(volume).stream())
            .filter(layer -> !(layer instanceof TopLayer))
            .toList();
    Stream<String> omitted =
        OmittedLayers.onAnyNode(context)
            .needing(storage, cluster)
            .filter(unit -> unit.kind() != InstalledUnit.Kind.ADDRESS)
            .map(InstalledUnit::words);
    Stream<String> declared =
        storage.stream()
            .flatMap(layer -> cluster.above(layer).stream())
            .filter(
                user ->
                    user instanceof TopLayer
                        && !(user instanceof Vip || user instanceof Timer)
                        && !user.equals(named))
            .map(user -> user.name().text());
    List<String> others = Stream.concat(declared, omitted).distinct().toList();
    return named instanceof TopLayer && !others.isEmpty()
        ? Optional.of(String.join(", ", others))
        : Optional.empty();
  }

  private Answer restore(Layer layer, SnapshotTarget.Volumes volumes, SnapshotName name) {
    VolumeRestore set = new VolumeRestore(volumes, context);
    List<VolumeSnapshots> toGo =
        set.origins(name).stream().filter(volume -> !set.isBack(volume, name)).toList();
    return (toGo.isEmpty() ? Optional.<Answer>empty() : unknown(layer, name))
        .or(() -> obstacle(toGo.stream(), volume -> volume.toRollBack(name)))
        .or(() -> set.isUncoordinated(name))
        .or(() -> set.isActiveElsewhere(name))
        .or(() -> set.cannotKeep(name))
        .or(set::cannotStop)
        .or(set::hasOmittedLayers)
        .or(set::hasClients)
        .orElseGet(() -> set.rollBack(name));
  }

  /** Deletes a snapshot, never its origin. */
  public Answer delete(Layer layer, SnapshotName name) {
    return switch (SnapshotTarget.of(layer, context)) {
      case SnapshotTarget.Subvolumes _ ->
          subvolumes(new SubvolumeSnapshots(context).delete(layer, name));
      case SnapshotTarget.Volumes volumes ->
          sharedSnapshot(layer, volumes)
              .or(() -> unknown(layer, name))
              .or(() -> new VolumeRestore(volumes, context).neededToGoBack(name))
              .orElseGet(
                  () ->
                      simply(
                          volumes(volumes)
                              .filter(volume -> volume.has(name))
                              .map(volume -> volume.delete(name))
                              .toList()));
      case SnapshotTarget.Nothing(var why, var correction) -> new Refusal(why, correction);
    };
  }

  /**
   * Clones a container, running or not, without starting the clone. The user then declares the
   * clone in the cluster file, and {@code apply} does the rest.
   *
   * @param from the snapshot to clone; empty for the current state
   */
  public Answer clone(ContainerClone wanted, Optional<SnapshotName> from) {
    return taken(wanted.name())
        .orElseGet(() -> subvolumes(new SubvolumeSnapshots(context).clone(wanted, from)));
  }

  /**
   * Clones a file system on a thin volume to a new thin volume in the same pool. The user then
   * declares the clone in the cluster file.
   *
   * @param volume the name of the new volume
   */
  public Answer clone(
      FileSystem layer, FileSystem copy, LayerName volume, Optional<SnapshotName> from) {
    Optional<ThinVolume> origin = volumeBelow(layer);
    if (origin.isEmpty()
        || !(SnapshotTarget.of(layer, context) instanceof SnapshotTarget.Volumes volumes)
        || !volumes.resources().isEmpty()) {
      return new Refusal(
          layer.name() + " is not on a dedicated thin volume.",
          "Cairn can clone containers over btrfs, and ext4 and xfs directly on a thin volume.");
    }
    List<ThinClone> copies =
        volumes.byNode().keySet().stream()
            .map(node -> new ThinClone(origin.get(), node, context))
            .toList();
    return taken(copy.name(), volume)
        .or(() -> silent(volumes))
        .or(() -> from.flatMap(name -> unknown(layer, name)))
        .or(() -> refused(copies.stream().flatMap(one -> one.toMake(volume).stream())))
        .orElseGet(
            () ->
                simply(
                    copies.stream()
                        .map(
                            one ->
                                one.make(
                                    from, volume, CloneIdentity.renew(copy, one.device(volume))))
                        .toList()));
  }

  /** The thin volume directly below the file system; empty if there is none. */
  public Optional<ThinVolume> volumeBelow(FileSystem layer) {
    return context.cluster().lowerLayers(layer).stream()
        .filter(ThinVolume.class::isInstance)
        .map(ThinVolume.class::cast)
        .findFirst();
  }

  private Optional<Answer> taken(LayerName... names) {
    return Stream.of(names)
        .filter(context.cluster().layers()::containsKey)
        .findFirst()
        .map(
            name ->
                new Refusal(
                    "The cluster file has a layer " + name + " already.", "Choose another name."));
  }

  private static Answer simply(List<Step> steps) {
    return new Answer.Possible(Plan.of(steps), Plan.EMPTY, Optional.empty());
  }

  private static Answer subvolumes(SubvolumeSnapshots.Answer answer) {
    return switch (answer) {
      case SubvolumeSnapshots.Answer.Steps(var steps) -> simply(steps);
      case SubvolumeSnapshots.Answer.Refused(var why, var correction) ->
          new Refusal(why, correction);
    };
  }

  /** Every replica must answer: a snapshot of only one is not a snapshot of the layer. */
  private Optional<Answer> silent(SnapshotTarget.Volumes volumes) {
    return volumes.byNode().keySet().stream()
        .filter(node -> context.facts(node).isEmpty())
        .findFirst()
        .map(
            node ->
                new Refusal(
                    node + " does not answer: " + context.observed().unreachable().get(node),
                    "A snapshot must cover all replicas at the same point in time. Restore the connection to the node first."));
  }

  private Optional<Answer> there(SnapshotTarget.Volumes volumes, SnapshotName name) {
    return volumes(volumes)
        .filter(volume -> volume.has(name))
        .findFirst()
        .map(
            volume ->
                new Refusal(
                    "%s has a snapshot %s already, on %s."
                        .formatted(volume.volume().name(), name, volume.node()),
                    "Choose another name, or delete that one first."));
  }

  private Optional<Answer> obstacle(
      Stream<VolumeSnapshots> volumes, Function<VolumeSnapshots, Optional<Obstacle>> question) {
    return refused(volumes.flatMap(volume -> question.apply(volume).stream()));
  }

  private static Optional<Answer> refused(Stream<Obstacle> obstacles) {
    return obstacles.findFirst().map(found -> new Refusal(found.why(), found.correction()));
  }

  private Optional<Answer> unknown(Layer layer, SnapshotName name) {
    List<Snapshot> known = of(layer);
    if (known.stream().anyMatch(snapshot -> snapshot.name().equals(name))) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            layer.name() + " has no snapshot " + name + ".",
            known.isEmpty()
                ? "It has none. Take one with: cairn snapshot create " + layer.name() + " " + name
                : "It has "
                    + String.join(
                        ", ", known.stream().map(s -> s.name().text()).distinct().toList())));
  }
}
