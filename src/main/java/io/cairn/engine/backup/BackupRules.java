package io.cairn.engine.backup;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.Measured;
import io.cairn.contract.Measured.Measurement;
import io.cairn.contract.NodeState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.TopLayer;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.VmDisks;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.graph.storage.FileSystemFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of backups, and their line in {@code cairn status}. */
record BackupRules(Context context, Backup backup) {
  /** The time that a backup may take before it counts as missed. */
  private static final Duration GRACE = Duration.ofHours(2);

  /** Tolerates one missed weekly restore test. */
  private static final Duration UNTRIED = Duration.ofDays(15);

  /** Another backup's lock is released within hours, and the timer retries every half hour. */
  private static final Duration UNPRUNED = Duration.ofDays(3);

  /**
   * The prefix of {@link BackupFacts#source} for a backup without a snapshot; the reason follows.
   */
  private static final String LIVE = "live: ";

  List<Finding> all() {
    return context.cluster().nodes().keySet().stream()
        .flatMap(
            node ->
                Stream.concat(
                    on(node).stream(), new SnapshotSpace(context, backup, node).findings()))
        .toList();
  }

  /** The layers that are active on that node, and backed up from there. */
  private List<BackupItem> usedOn(NodeName node) {
    return BackupPlanner.on(node, context.cluster(), backup).stream()
        .filter(item -> context.activeOn(item.layer()).contains(node))
        .toList();
  }

  private List<Finding> on(NodeName node) {
    return context.facts(node).map(BackupFacts::of).stream()
        .flatMap(
            seen ->
                Stream.concat(
                    usedOn(node).stream().flatMap(item -> about(item, node, seen)),
                    seen.leftSnapshots().stream().map(left -> left.finding(node))))
        .toList();
  }

  private Stream<Finding> about(BackupItem item, NodeName node, BackupFacts seen) {
    return Stream.of(
            made(item, node, seen),
            proved(item, node, seen),
            readLive(item, node),
            seen.unpruned(item.name()).map(since -> unpruned(item, node, since, seen)),
            seen.ahead(item.name()).map(at -> ahead(item, node, at)))
        .flatMap(Optional::stream);
  }

  /**
   * The time of each layer's last backup, as in {@code data 2026-12-23T02:00:11Z}, and of its last
   * restore test.
   */
  List<NodeState> states() {
    List<NodeState> states = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      List<BackupItem> items = usedOn(node);
      List<Finding> findings = on(node);
      if (context.facts(node).isPresent() && !(items.isEmpty() && findings.isEmpty())) {
        states.add(
            new NodeState(
                node,
                NodeState.BACKUP,
                findings.stream().allMatch(found -> found.severity() == Finding.Severity.NOTE)
                    ? Health.OK
                    : Health.DEGRADED,
                items.isEmpty()
                    ? "nothing"
                    : items.stream()
                            .map(item -> inWords(item, node))
                            .collect(Collectors.joining(", "))
                        + nextDue(node),
                findings));
      }
    }
    return states;
  }

  /** Nothing is due before the node's backups are set up. */
  private String nextDue(NodeName node) {
    return context
        .facts(node)
        .map(BackupFacts::of)
        .filter(seen -> seen.since().isPresent())
        .flatMap(seen -> seen.now().map(now -> now.atZone(seen.zone())))
        .map(now -> ", " + backup.schedule().dueAfter(now, 1).next())
        .orElse("");
  }

  /** The times of {@link #states} as figures. */
  List<Measurement> measurements() {
    List<Measurement> figures = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      for (BackupItem item :
          context.facts(node).isPresent() ? usedOn(node) : List.<BackupItem>of()) {
        figures.add(measure(Measured.Kind.LAST_BACKUP, item, node, BackupFacts::last));
        figures.add(measure(Measured.Kind.LAST_RESTORE_TEST, item, node, BackupFacts::proven));
      }
    }
    return figures;
  }

  private Measurement measure(
      Measured.Kind kind,
      BackupItem item,
      NodeName node,
      BiFunction<BackupFacts, LayerName, Optional<Instant>> when) {
    long seconds = latest(item, node, when).orElse(Instant.EPOCH).getEpochSecond();
    return new Measurement(kind, node, Optional.of(item.name()), seconds);
  }

  private String inWords(BackupItem item, NodeName node) {
    String how =
        context
                .facts(node)
                .map(BackupFacts::of)
                .flatMap(seen -> seen.unproven(item.name()))
                .filter(it -> it.cause() == UnprovenBackup.Cause.NO_ROOM_TO_START)
                .isPresent()
            ? " (only read "
            : " (restored ";
    return item.name()
        + " "
        + last(item, node).map(Instant::toString).orElse("never")
        + (item.isShared(context.cluster()) ? " without a snapshot" : "")
        + latest(item, node, BackupFacts::proven).map(at -> how + at + ")").orElse("");
  }

  private Optional<Instant> last(BackupItem item, NodeName node) {
    return latest(item, node, BackupFacts::last);
  }

  /** The latest time among all nodes with the same data, since the layer may have moved. */
  private Optional<Instant> latest(
      BackupItem item, NodeName node, BiFunction<BackupFacts, LayerName, Optional<Instant>> when) {
    return withSameData(item, node)
        .flatMap(seen -> when.apply(seen, item.name()).stream())
        .max(Comparator.naturalOrder());
  }

  private Stream<BackupFacts> withSameData(BackupItem item, NodeName node) {
    return (item.isOnEach(context.cluster())
            ? Stream.of(node)
            : context.cluster().nodesOf(item.layer()).stream())
        .flatMap(each -> context.facts(each).stream())
        .map(BackupFacts::of);
  }

  /** Reports a backup of live data. Layers that never have a snapshot get BACKUP-03 instead. */
  private Optional<Finding> readLive(BackupItem item, NodeName node) {
    return withSameData(item, node)
        .flatMap(seen -> seen.source(item.name()).stream())
        .max(Comparator.comparing(BackupFacts.Noted::at))
        .map(BackupFacts.Noted::text)
        .filter(source -> source.startsWith(LIVE) && hasSnapshots(item.layer(), context.cluster()))
        .map(source -> live(item, node, source.substring(LIVE.length())));
  }

  private static Finding live(BackupItem item, NodeName node, String why) {
    return Finding.warning(Code.BACKUP_LAST_WAS_LIVE)
        .at(Location.on(node, item.name()))
        .saw(why, "a snapshot to read from")
        .because(
            "The data was read while it changed: a database or a VM may not start from that backup.",
            "Free a fifth of the volume's size in its volume group, or bring the thin pool below 90 %."
                + " Then: cairn backup run "
                + item.name());
  }

  private static Finding unpruned(
      BackupItem item, NodeName node, BackupFacts.Noted since, BackupFacts seen) {
    return (seen.isOlder(since.at(), UNPRUNED)
            ? Finding.warning(Code.BACKUP_NOT_PRUNED)
            : Finding.note(Code.BACKUP_NOT_PRUNED))
        .at(Location.on(node, item.name()))
        .saw("since " + since.at() + ": " + since.text(), "old backups deleted as 'keep' says")
        .because(
            "The repository grows until it is full.",
            "When no other backup or restore is running: cairn backup run " + item.name());
  }

  private Optional<Finding> made(BackupItem item, NodeName node, BackupFacts seen) {
    if (seen.error(item.name()).isPresent()) {
      return Optional.of(failed(item, node, seen.error(item.name()).get()));
    }
    if (!item.workers(context).contains(node)) {
      return Optional.empty();
    }
    Optional<Instant> last = last(item, node);
    return last.or(seen::since).filter(at -> isOverdue(at, seen)).map(_ -> old(item, node, last));
  }

  /** Whether two backups were missed since then, or one for a day; a single miss is caught up. */
  private boolean isOverdue(Instant last, BackupFacts seen) {
    Instant first = backup.schedule().after(last, seen.zone());
    return seen.isOlder(backup.schedule().after(first, seen.zone()), GRACE)
        || seen.isOlder(first, GRACE.plusDays(1));
  }

  /** Lack of free space is only a note, until the restore test is overdue. */
  private Optional<Finding> proved(BackupItem item, NodeName node, BackupFacts seen) {
    Optional<UnprovenBackup> unproven = seen.unproven(item.name());
    Optional<String> why = unproven.map(UnprovenBackup::message);
    if (unproven.filter(it -> it.cause() == UnprovenBackup.Cause.FAILED).isPresent()) {
      return why.map(failure -> untried(item, node, failure, true));
    }
    if (!item.isTriedWeekly(backup) || !item.workers(context).contains(node)) {
      return Optional.empty();
    }
    return latest(item, node, BackupFacts::proven)
        .or(() -> why.flatMap(_ -> seen.since()))
        .filter(at -> seen.isOlder(at, UNTRIED) && isOverdue(at, seen))
        .map(at -> "no restore test since " + at + why.map("; "::concat).orElse(""))
        .map(late -> untried(item, node, late, true))
        .or(() -> why.map(noSpace -> untried(item, node, noSpace, false)));
  }

  private static Finding untried(BackupItem item, NodeName node, String why, boolean isProblem) {
    return (isProblem
            ? Finding.warning(Code.BACKUP_RESTORE_TEST)
            : Finding.note(Code.BACKUP_RESTORE_TEST))
        .at(Location.on(node, item.name()))
        .saw(why, "a successful restore test")
        .because(
            "The backup may not be restorable.",
            "To try again: cairn backup verify "
                + item.name()
                + "\nIf there will never be enough free space, and you test restores elsewhere: 'try-backup: false'");
  }

  /**
   * The findings that need no survey: a database that is read while it writes cannot be restored.
   */
  static List<Finding> declared(Cluster cluster, Backup backup) {
    return BackupItem.among(cluster.bottomUp(), cluster, backup).stream()
        // no other layout would help a shared file system: FILE-107 reports it
        .filter(item -> !item.isShared(cluster) && !hasSnapshots(item.layer(), cluster))
        .map(item -> changing(item.layer()))
        .toList();
  }

  private static boolean hasSnapshots(Layer layer, Cluster cluster) {
    return switch (layer) {
      case LogicalVolume _, ThinVolume _ -> true;
      case FileSystem files when files.format() == FileSystemFormat.BTRFS -> true;
      case FileSystem files when files.format() == FileSystemFormat.GFS2 -> false;
      case VirtualMachine vm when vm.volumes().isDedicated() ->
          hasSnapshots(VmDisks.dedicatedResource(vm, cluster).orElseThrow(), cluster);
      case FileSystem _, Drbd _, VirtualMachine _ ->
          hasSnapshots(cluster.lowerLayers(layer), cluster);
      case ExistingLayer _, Partition _, Raid _, Luks _, VolumeGroup _, ThinPool _, TopLayer _ ->
          false;
    };
  }

  private static boolean hasSnapshots(List<Layer> lower, Cluster cluster) {
    return lower.stream().anyMatch(layer -> hasSnapshots(layer, cluster));
  }

  private static Finding changing(Layer layer) {
    return Finding.warning(Code.BACKUP_LIVE)
        .at(Location.of(layer.name()))
        .saw(layer.type() + " without an LVM volume below", "a volume (lv, thin) below, or btrfs")
        .because(
            "The data is read while it changes: a database or a VM's disk cannot be restored"
                + " from such a backup.",
            "Put the layer over a volume, or dump the database with 'before-backup'.");
  }

  private Finding failed(BackupItem item, NodeName node, String error) {
    return Finding.warning(Code.BACKUP_FAILED)
        .at(Location.on(node, item.name()))
        .saw(error, "a backup " + backup.schedule().words())
        .because(
            "Data written since the previous backup is not backed up.",
            "The backup is retried within half an hour. To retry now: cairn backup run "
                + item.name()
                + "\nIf the backup server lacks the nodes' SSH keys: cairn backup key");
  }

  private static Finding ahead(BackupItem item, NodeName node, Instant at) {
    return Finding.warning(Code.BACKUP_FROM_FUTURE)
        .at(Location.on(node, item.name()))
        .saw("a backup dated " + at, "no backup later than the node's clock")
        .because(
            "A clock is or was wrong. Backups continue and none is pruned, but a restore treats that one"
                + " as the latest.",
            "If the clock is right now, find its ID by 'cairn backup list', then on "
                + node
                + ":\n  sh "
                + BackupScript.PATH
                + " forget "
                + item.name()
                + " ID");
  }

  private Finding old(BackupItem item, NodeName node, Optional<Instant> last) {
    return Finding.warning(Code.BACKUP_OVERDUE)
        .at(Location.on(node, item.name()))
        .saw(
            last.map(at -> "last backup at " + at).orElse("no backup"),
            "a backup " + backup.schedule().words())
        .because("Data written since then is not backed up.", "cairn backup run " + item.name());
  }
}
