package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.snapshot.SnapshotScript;
import io.cairn.contract.snapshot.SnapshotTimers;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Locks;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Lxc;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule.Period;
import io.cairn.graph.storage.FileSystemFormat;
import io.cairn.shell.Script;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The scheduled snapshots of a Btrfs layer, or of a container on one.
 *
 * <p>They are the same as those of {@code cairn snapshot create}. Marker files identify the
 * scheduled ones, and a schedule deletes only snapshots with a marker:
 *
 * <pre>
 * MOUNT/.cairn/snapshots/LAYER/every-1h-20261127T090000Z   the snapshot
 * MOUNT/.cairn/schedules/LAYER/every-1h-20261127T090000Z   its marker, an empty file
 * </pre>
 *
 * @param place the layer's name, and the file system
 */
record SubvolumeSchedule(Layer layer, ContainerPaths place, Cluster cluster) {
  static final String SCRIPT = "/usr/local/lib/cairn/subvolume-snapshots.sh";

  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** The schedules of all of a node's layers that can have one, whether declared or not. */
  static List<SubvolumeSchedule> on(NodeName node, Cluster cluster) {
    return cluster.bottomUpOn(node).stream().flatMap(layer -> of(layer, cluster)).toList();
  }

  private static Stream<SubvolumeSchedule> of(Layer layer, Cluster cluster) {
    return switch (layer) {
      case FileSystem fileSystem when fileSystem.format() == FileSystemFormat.BTRFS ->
          Stream.of(
              new SubvolumeSchedule(
                  layer, new ContainerPaths(fileSystem.name(), fileSystem), cluster));
      case Lxc container when ContainerPaths.of(container, cluster).hasSubvolumes() ->
          Stream.of(new SubvolumeSchedule(layer, ContainerPaths.of(container, cluster), cluster));
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          LvmLayer _,
          Drbd _,
          FileSystem _,
          TopLayer _ ->
          Stream.of();
    };
  }

  private boolean isDeclared() {
    return !layer.snapshots().isEmpty();
  }

  private SnapshotUnits units(String device) {
    return new SnapshotUnits(
        layer,
        Units.active(place.below(), cluster),
        script(),
        List.of(
            layer instanceof Lxc ? "container" : "filesystem",
            layer.name().text(),
            place.mount(),
            device));
  }

  List<Probe> probes() {
    List<Probe> probes = new ArrayList<>(List.of(SnapshotTimers.probe()));
    if (isDeclared()) {
      probes.addAll(units("").probes());
    }
    return probes;
  }

  Optional<Step> plan(NodeName node, Context context) {
    if (!isDeclared()) {
      return SnapshotUnits.end(layer, node, context);
    }
    return units(context.deviceBelow(place.below(), node).text())
        .plan(
            node,
            context,
            Set.of(
                Condition.active(place.below().name(), node), Condition.ready(layer.name(), node)));
  }

  /** The problems of the schedule on a node where the file system is active. */
  List<Finding> findings(NodeName node, Context context, NodeFacts facts) {
    return context.activeOn(layer).contains(node) && isDeclared()
        ? SnapshotTimers.of(facts).findings(layer, node, period -> last(period, node, facts))
        : List.of();
  }

  private Optional<Instant> last(Period period, NodeName node, NodeFacts facts) {
    return SnapshotFacts.of(layer.name(), place.below(), node, facts).stream()
        .filter(snapshot -> snapshot.schedule().filter(period.word()::equals).isPresent())
        .flatMap(snapshot -> taken(snapshot.name(), period).stream())
        .max(Comparator.naturalOrder());
  }

  private static Optional<Instant> taken(SnapshotName name, Period period) {
    String prefix = SnapshotName.prefixOf(period);
    return name.text().startsWith(prefix)
        ? SnapshotTimers.instant(name.text().substring(prefix.length()), STAMP)
        : Optional.empty();
  }

  /** The script that the units run; it needs neither Cairn nor the computer that Cairn runs on. */
  static ManagedFile script() {
    return SnapshotScript.of(SCRIPT, BEGIN, FUNCTIONS);
  }

  private static final String BEGIN =
      """
      # sh subvolume-snapshots.sh container|filesystem LAYER MOUNT DEVICE EVERY:SECONDS:KEEP...
      # Run by the units cairn-snapshots-LAYER.service. Takes the snapshots that are due, and deletes the
      # oldest of each schedule beyond KEEP.
      kind=$1 layer=$2 mount=$3 device=$4
      shift 4
      """;

  private static final String FUNCTIONS =
      Script.resource(SubvolumeSchedule.class, "subvolume-schedule.sh")
          .withShell("lock", Locks.NODE)
          .text();
}
