package io.cairn.engine.lvm;

import io.cairn.contract.Context;
import io.cairn.contract.snapshot.Snapshot;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.check.PoolRules;
import io.cairn.engine.lvm.command.LvmCommands;
import io.cairn.engine.lvm.command.LvmGuards;
import io.cairn.engine.lvm.plan.VgPlanner;
import io.cairn.engine.lvm.sizing.SnapshotCowSize;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.RestoredCopy;
import io.cairn.engine.lvm.state.SnapshotVolume;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Layer;
import io.cairn.graph.Manual;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.name.ReservedVolumeName;
import io.cairn.graph.unit.Extents;
import io.cairn.shell.Shell;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The snapshots of one volume on one node (lvmthin(7), lvcreate(8) {@code --snapshot}).
 *
 * <p>A thin snapshot uses pool space as it diverges from its origin. A thick snapshot has its own
 * copy-on-write space: see {@link SnapshotCowSize}. Both are named {@code VOLUME.NAME}, which no
 * layer can be, and have the snapshot tag; only tagged volumes are ever deleted.
 */
public record VolumeSnapshots(Layer volume, NodeName node, Context context) {

  /** The reason why an operation is impossible, and the fix. */
  public record Obstacle(String why, String correction) {}

  private VgLayers layers() {
    return VgLayers.of(volume, context.cluster());
  }

  private Optional<LvmFacts> facts() {
    return context.facts(node).map(LvmFacts::of);
  }

  private Optional<Lv> observed(String name) {
    return facts().flatMap(facts -> facts.volume(layers().name(), name));
  }

  private String path(String name) {
    return layers().name() + "/" + name;
  }

  private String tag() {
    return SnapshotTags.cluster(context.cluster().name());
  }

  private LvmGuards guards() {
    return VgPlanner.guards(layers(), context);
  }

  private String nameOf(SnapshotName name) {
    return SnapshotTags.volume(volume.name(), name);
  }

  /** The existing snapshots, oldest first. */
  public List<Snapshot> all() {
    return facts().stream()
        .flatMap(facts -> SnapshotVolume.of(volume, layers(), context, facts).stream())
        .map(found -> found.asSnapshot(volume, node))
        .sorted(Comparator.comparing(Snapshot::created).thenComparing(Snapshot::name))
        .toList();
  }

  /** The time of the node's before-resync snapshot; empty if there is none. */
  public Optional<String> keptBeforeResync() {
    return facts().stream()
        .flatMap(facts -> SnapshotVolume.of(volume, layers(), context, facts).stream())
        .filter(SnapshotVolume::isFromBeforeResync)
        .map(found -> found.asSnapshot(volume, node).created())
        .findFirst();
  }

  private Optional<SnapshotPlacement> place() {
    return facts().map(facts -> new SnapshotPlacement(volume, layers(), node, context, facts));
  }

  private boolean isThin() {
    return volume instanceof ThinVolume;
  }

  private String type() {
    return observed(volume.name().text()).map(Lv::type).orElse("linear");
  }

  /** The obstacle to taking a snapshot of that name and size on this node. */
  public Optional<Obstacle> toTake(SnapshotName name, SnapshotCowSize cowSize) {
    Optional<Lv> there = observed(volume.name().text());
    if (there.isEmpty()) {
      return Optional.of(
          new Obstacle(
              volume.name() + " does not exist on " + node + ".", "Apply the cluster file first."));
    }
    Optional<LayerName> previous =
        facts().flatMap(facts -> facts.previousName(layers().name(), volume.name()));
    if (previous.isPresent()) {
      return Optional.of(
          new Obstacle(
              "%s still has the name %s on %s.".formatted(volume.name(), previous.get(), node),
              "Apply the cluster file first."));
    }
    Optional<String> reserved = ReservedVolumeName.partOf(name.text());
    if (reserved.isPresent()) {
      return Optional.of(
          new Obstacle(
              "LVM reserves names with '" + reserved.get() + "' for its internal volumes.",
              "Choose another name."));
    }
    if (name.equals(SnapshotTags.BEFORE_RESYNC)) {
      return Optional.of(
          new Obstacle(
              "The name "
                  + name
                  + " is reserved for the snapshot that a node takes automatically before a resync.",
              "Choose another name."));
    }
    if (!isThin()) {
      return place().flatMap(place -> place.obstacle(there.get(), cowSize.within(there.get())));
    }
    return switch (cowSize) {
      case SnapshotCowSize.Whole _ -> poolTooFull();
      case SnapshotCowSize.Growing _ ->
          Optional.of(
              new Obstacle(
                  volume.name()
                      + " is a thin volume: its snapshots allocate space from the pool as needed.",
                  "Omit --size."));
    };
  }

  /** The highest pool usage, in percent, at which a snapshot is taken. */
  static int fullest(ThinPool pool) {
    return pool.autoExtend().isOn() ? pool.autoExtend().at().value() : 95;
  }

  // LVM refuses a new thin volume in a pool above its autoextend threshold (lvmthin(7), "Thin pool
  // data and metadata")
  private Optional<Obstacle> poolTooFull() {
    ThinPool pool = (ThinPool) context.cluster().lowerLayers(volume).getFirst();
    int most = fullest(pool);
    return observed(pool.name().text())
        .filter(
            there ->
                there.fill().data().filter(fill -> fill >= most).isPresent()
                    || there.fill().metadata().filter(fill -> fill >= most).isPresent())
        .map(
            there ->
                new Obstacle(
                    "%s on %s is too full for a snapshot: data %s, metadata %s, the limit is %d %%."
                        .formatted(
                            pool.name(),
                            node,
                            PoolRules.percent(there.fill().data()),
                            PoolRules.percent(there.fill().metadata()),
                            most),
                    "Extend the pool first, for example: cairn grow " + pool.name() + " SIZE"));
  }

  private SnapshotCowSize usable(SnapshotCowSize cowSize) {
    return observed(volume.name().text()).map(cowSize::within).orElse(cowSize);
  }

  /** Whether a snapshot of that size needs autoextend. */
  public boolean isToGrow(SnapshotCowSize cowSize) {
    return usable(cowSize) instanceof SnapshotCowSize.Growing;
  }

  /** Takes the snapshot while the volume is in use; the upper layers may have to be quiesced. */
  public Step take(SnapshotName name, SnapshotCowSize asked) {
    SnapshotCowSize cowSize = usable(asked);
    Step.Builder step =
        Step.layer(volume.name(), "snapshot-" + name, node)
            .says(
                "Create snapshot " + name + " of " + volume.name(),
                "requested; " + inWords(cowSize))
            .guard(guards().isOurs())
            .guard(guards().isOurs(volume.name().text(), type()))
            .guard(guards().hasNo(nameOf(name)))
            .runs(Command.script(create(nameOf(name), SnapshotTags.NOW, Optional.empty(), cowSize)))
            .check(guards().isSnapshot(nameOf(name)))
            .provides(taken(name));
    if (cowSize instanceof SnapshotCowSize.Growing) {
      step.check(guards().isWatched(nameOf(name)));
    }
    return step.build();
  }

  private String inWords(SnapshotCowSize cowSize) {
    Extents taken = observed(volume.name().text()).map(cowSize::of).orElse(Extents.NONE);
    if (isThin()) {
      return "the snapshot uses pool space as the volume changes";
    }
    return switch (cowSize) {
      case SnapshotCowSize.Whole _ ->
          "with space for " + taken + " of changes, the full size of the volume";
      case SnapshotCowSize.Growing _ ->
          "with space for %s of changes, extended from %s when half full"
              .formatted(taken, layers().name());
    };
  }

  /** The condition that the snapshot has been taken. */
  public Condition taken(SnapshotName name) {
    return Condition.snapshotTaken(name.toString(), volume.name(), node);
  }

  // a scheduled snapshot keeps its schedule's tag, so that the schedule still prunes it
  private String create(
      String name, String taken, Optional<String> schedule, SnapshotCowSize cowSize) {
    return "lvcreate --yes --snapshot%s --name %s --addtag %s --addtag %s%s --addtag %s\"%s\" -- %s%s"
            .formatted(
                isThin() ? " --setactivationskip y" : " --extents " + extents(cowSize),
                name,
                tag(),
                SnapshotTags.TAG,
                schedule
                    .map(period -> " --addtag " + SnapshotVolume.SCHEDULE_TAG + period)
                    .orElse(""),
                SnapshotTags.TAKEN,
                taken,
                path(volume.name().text()),
                devices(cowSize))
        + staying(name, cowSize);
  }

  /** Autoextend would otherwise use any device of the group: see {@code PoolExtensionPvs}. */
  private String staying(String name, SnapshotCowSize cowSize) {
    return cowSize instanceof SnapshotCowSize.Growing && !devices(cowSize).isEmpty()
        ? "\nlvchange --alloc cling -- " + path(name)
        : "";
  }

  private String devices(SnapshotCowSize cowSize) {
    Extents needed = observed(volume.name().text()).map(cowSize::of).orElse(Extents.NONE);
    return place().stream()
        .flatMap(place -> LvmCommands.places(place.on(needed)).stream())
        .map(device -> " " + Shell.quote(device))
        .collect(Collectors.joining());
  }

  private static String extents(SnapshotCowSize cowSize) {
    return switch (cowSize) {
      case SnapshotCowSize.Whole _ -> "100%ORIGIN";
      case SnapshotCowSize.Growing(var first) -> Long.toString(Extents.holding(first).count());
    };
  }

  /** The obstacle to rolling the volume back to that snapshot on this node. */
  public Optional<Obstacle> toRollBack(SnapshotName name) {
    if (name.equals(SnapshotTags.BEFORE_RESYNC)) {
      return Optional.of(
          new Obstacle(
              ("%s of %s exists on one replica only; the other replicas have no snapshot of the"
                      + " same point in time.")
                  .formatted(name, volume.name()),
              "For its purpose, see " + Manual.SOURCE_DIED + "."));
    }
    if (facts().filter(copy()::awaitsRename).isPresent()) {
      return Optional.of(
          new Obstacle(
              "An interrupted restore has left %s under a temporary name on %s."
                  .formatted(volume.name(), node),
              "'cairn plan' shows the commands that rename the volume."));
    }
    Optional<Lv> there = observed(volume.name().text());
    Optional<Lv> snapshot = observed(nameOf(name));
    if (there.isEmpty() || snapshot.isEmpty()) {
      return Optional.of(
          new Obstacle(
              "%s has no snapshot %s on %s.".formatted(volume.name(), name, node),
              "All replicas must be rolled back to the same point in time; see: cairn snapshot"
                  + " list "
                  + volume.name()));
    }
    if (snapshot.get().isLost()) {
      return Optional.of(
          new Obstacle(
              "Snapshot %s of %s is invalid on %s: it ran out of space for changes."
                  .formatted(name, volume.name(), node),
              "Delete the snapshot: cairn snapshot delete %s %s".formatted(volume.name(), name)));
    }
    if (isThin() && !there.get().size().equals(snapshot.get().size())) {
      return Optional.of(
          new Obstacle(
              "The size of %s was %s when snapshot %s was taken, and is %s now."
                  .formatted(volume.name(), snapshot.get().size(), name, there.get().size()),
              ("The layers above expect the larger size. 'cairn clone FILE_SYSTEM NEW --from %s'"
                      + " restores the old contents to a separate volume.")
                  .formatted(name)));
    }
    List<String> thick = facts().orElseThrow().thickSnapshots(layers().name(), there.get());
    if (isThin() && !thick.isEmpty()) {
      return Optional.of(
          new Obstacle(
              "LVM would remove these thick snapshots of %s on %s: %s."
                  .formatted(volume.name(), node, String.join(", ", thick)),
              "Copy any data that you need from them, and remove them with lvremove."));
    }
    return isThin() ? poolTooFull() : Optional.empty();
  }

  /**
   * Rolls the volume back. It keeps its name, its tags and the snapshot, and must not be in use.
   *
   * @param keep the snapshot name under which a thin volume's current content is kept; a thick
   *     volume has no space for that. If it exists, an interrupted rollback has taken it
   */
  public Step rollBack(SnapshotName name, SnapshotName keep) {
    String snapshot = nameOf(name);
    String keeping =
        isThin() && !has(keep)
            ? create(nameOf(keep), SnapshotTags.NOW, Optional.empty(), new SnapshotCowSize.Whole())
                + "\n"
            : "";
    Step step =
        Step.layer(volume.name(), "restore-" + name, node)
            .says(
                "Roll back " + volume.name() + " to snapshot " + name,
                isThin()
                    ? "requested; the current contents are kept as snapshot " + keep
                    : "requested; the current contents are discarded")
            .mark(PlanSymbol.CHANGE)
            .effect(isThin() ? Effect.DISRUPTIVE : Effect.DESTRUCTIVE)
            .guard(guards().isOurs())
            .guard(guards().isOurs(volume.name().text(), type()))
            .guard(guards().isSnapshot(snapshot))
            .guard(guards().isClosed(volume.name().text()))
            .guard(guards().isClosed(snapshot))
            .guard(has(keep) ? guards().isSnapshot(nameOf(keep)) : guards().hasNo(nameOf(keep)))
            .runs(
                Command.script(keeping + replacement(snapshot).orElseGet(() -> merge(name))),
                Command.SETTLE)
            .check(guards().isOurs(volume.name().text(), type()))
            .check(guards().isSnapshot(snapshot))
            .build();
    return isThin()
        ? step.guardedBy(guards().hasNoThickSnapshotBut(volume.name().text(), List.of()))
        : step;
  }

  private RestoredCopy copy() {
    return new RestoredCopy(layers().name(), volume.name());
  }

  /** Empty if LVM can merge the snapshot, which is atomic. */
  private Optional<String> replacement(String snapshot) {
    return observed(volume.name().text())
        .filter(
            there ->
                isThin()
                    && !observed(snapshot).flatMap(Lv::origin).equals(Optional.of(there.name())))
        .map(there -> copy().replaceWith(snapshot, there.tags()));
  }

  /**
   * A merge consumes the snapshot (lvconvert(8)), so it is retaken at once with the same content.
   */
  private String merge(SnapshotName name) {
    String snapshot = nameOf(name);
    SnapshotCowSize cowSize =
        observed(volume.name().text())
            .flatMap(origin -> observed(snapshot).map(there -> SnapshotCowSize.of(there, origin)))
            .orElse(new SnapshotCowSize.Whole());
    String merge =
        """
        taken=$(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_tags -- %1$s | tr , '\\n' | sed -n 's/^ *%2$s//p')
        lvconvert --yes --merge -- %1$s
        lvchange --activate y -- %3$s
        """
            .formatted(path(snapshot), SnapshotTags.TAKEN, path(volume.name().text()));
    return merge + create(snapshot, "$taken", name.schedule(), cowSize);
  }

  /**
   * For a restore on several nodes, once nothing writes any more: a thick snapshot may have
   * overflowed since the survey, and then no node must begin to merge.
   */
  public Optional<Step> verify(SnapshotName name) {
    return isThin() || !has(name)
        ? Optional.empty()
        : Optional.of(
            Step.layer(volume.name(), "verify-" + name, node)
                .says(
                    "Verify that snapshot " + name + " is still valid",
                    "stopping the layers above has written to the volume")
                .mark(PlanSymbol.CHANGE)
                .runs(Command.SETTLE)
                .check(guards().isValid(nameOf(name)))
                .build());
  }

  /** Whether the snapshot exists intact; one that is being merged does not. */
  public boolean has(SnapshotName name) {
    return all().stream().anyMatch(snapshot -> snapshot.name().equals(name));
  }

  /**
   * Retakes the snapshot that a restore's merge consumed, if the restore was interrupted in
   * between; nothing was written since. An interrupted merge resumes when the volume is activated.
   *
   * @param taken the time recorded in the snapshots of the other replicas
   */
  public Step retake(SnapshotName name, Optional<String> taken) {
    String here = path(volume.name().text());
    return Step.layer(volume.name(), "restore-" + name, node)
        .says(
            "Recreate snapshot " + name + " of " + volume.name(),
            "the volume is already rolled back, and the merge consumed the snapshot")
        .mark(PlanSymbol.CHANGE)
        .guard(guards().isOurs())
        .guard(guards().isOurs(volume.name().text(), type()))
        .guard(guards().isClosed(volume.name().text()))
        .guard(guards().hasNo(nameOf(name)))
        .runs(
            Command.script(
                """
                lvchange --activate y -- %1$s
                tries=0
                while case $(LVM_SUPPRESS_FD_WARNINGS=1 lvs --noheadings --options lv_attr -- %1$s) in *O*) true ;; *) false ;; esac; do
                  tries=$((tries + 1)); [ $tries -lt 900 ] || { echo 'timed out waiting for the merge'; exit 1; }
                  sleep 1
                done
                """
                        .formatted(here)
                    + create(
                        nameOf(name),
                        taken.orElse(SnapshotTags.NOW),
                        name.schedule(),
                        retakeCowSize())))
        .check(guards().isSnapshot(nameOf(name)))
        .build();
  }

  private SnapshotCowSize retakeCowSize() {
    return isThin()
        ? new SnapshotCowSize.Whole()
        : observed(volume.name().text())
            .flatMap(origin -> place().map(place -> place.forRetake(origin)))
            .orElse(new SnapshotCowSize.Whole());
  }

  /** Deletes the snapshot; never its origin, which lacks the snapshot tag. */
  public Step delete(SnapshotName name) {
    return Step.layer(volume.name(), "delete-snapshot-" + name, node)
        .says("Delete snapshot " + name + " of " + volume.name(), "requested")
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DESTRUCTIVE)
        .guard(guards().isOurs())
        .guard(guards().isSnapshot(nameOf(name)))
        .guard(guards().isClosed(nameOf(name)))
        .runs(LvmCommands.removeVolume(layers().name(), nameOf(name)))
        .check(guards().hasNo(nameOf(name)))
        .build();
  }
}
