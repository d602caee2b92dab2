package io.cairn.engine.lvm;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotScript;
import io.cairn.contract.snapshot.SnapshotTimers;
import io.cairn.contract.snapshot.SnapshotUnits;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.SnapshotVolume;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.SnapshotSchedule.Period;
import io.cairn.shell.Script;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scheduled snapshots of a thin volume.
 *
 * <p>They are the same as those of {@code cairn snapshot create}, plus a tag that names the
 * schedule; a schedule deletes only snapshots with its tag. The kernel quiesces a file system
 * mounted directly from the volume (lvcreate suspends the volume with its file system, dmsetup(8)
 * "suspend").
 *
 * <p>Below a DRBD resource, each node of the pair snapshots its own replica, as a power loss would
 * leave it. The nodes do not do that at the same moment, so the names contain the node.
 */
record ThinSchedule(ThinVolume volume, Cluster cluster) {
  static final String SCRIPT = "/usr/local/lib/cairn/thin-snapshots.sh";

  /** One schedule for each thin volume of the volume group, even if none is declared. */
  static List<ThinSchedule> of(VgLayers layers) {
    return layers.thinVolumes().stream()
        .map(volume -> new ThinSchedule(volume, layers.cluster()))
        .toList();
  }

  private boolean isDeclared() {
    return !volume.snapshots().isEmpty();
  }

  private SnapshotUnits units() {
    VgLayers layers = VgLayers.of(volume, cluster);
    ThinPool pool = (ThinPool) cluster.lowerLayers(volume).getFirst();
    List<String> arguments =
        new ArrayList<>(
            List.of(
                cluster.name().text(),
                layers.name().text(),
                volume.name().text(),
                pool.name().text(),
                Integer.toString(VolumeSnapshots.fullest(pool))));
    resources().forEach(resource -> arguments.addAll(List.of("below", resource.name().text())));
    return new SnapshotUnits(
        volume,
        layers.isReplicated() ? Units.below(volume, cluster) : Optional.empty(),
        script(),
        arguments);
  }

  /** The resources whose replica is on the volume, lowest first. */
  private List<Layer> resources() {
    List<Layer> over = cluster.upFrom(volume);
    return cluster.bottomUp().stream()
        .filter(layer -> layer instanceof Drbd && over.contains(layer))
        .toList();
  }

  /** A third replica lacks the lower resource's metadata, so the pair cannot be rebuilt from it. */
  private boolean isDeclaredOn(NodeName node) {
    return isDeclared()
        && resources().stream().limit(1).allMatch(lower -> cluster.nodesOf(lower).contains(node));
  }

  List<Probe> probes() {
    List<Probe> probes = new ArrayList<>(List.of(SnapshotTimers.probe()));
    if (isDeclared()) {
      probes.addAll(units().probes());
    }
    return probes;
  }

  /** Removes the units of the volume's former name, and installs the declared schedule. */
  List<Step> plan(NodeName node, Context context) {
    return Stream.concat(
            volume.was().flatMap(was -> SnapshotUnits.rename(volume, was, node, context)).stream(),
            declared(node, context).stream())
        .toList();
  }

  private Optional<Step> declared(NodeName node, Context context) {
    if (isDeclared() && OmittedUser.resourceOver(volume, context).isPresent()) {
      // the installed schedule knows that resource
      return Optional.empty();
    }
    return isDeclaredOn(node)
        ? units()
            .plan(
                node,
                context,
                List.of(
                    Condition.ready(volume.name(), node), Condition.active(volume.name(), node)))
        : SnapshotUnits.end(volume, node, context);
  }

  /** The findings of the schedule. No snapshot is due of a replica that is idle or stale. */
  List<Finding> findings(NodeName node, Context context, LvmFacts facts) {
    if (!context.activeOn(volume).contains(node) || !isDeclaredOn(node)) {
      return List.of();
    }
    Optional<OmittedUser> omitted = OmittedUser.resourceOver(volume, context);
    if (omitted.isPresent() && lacksSchedules(node, context)) {
      return List.of(
          omitted
              .get()
              .refusal(
                  "The declared snapshots are not taken on %s, and their schedule must know the resource."
                      .formatted(node)));
    }
    SnapshotTimers timers = SnapshotTimers.of(facts.node());
    return resources().stream().allMatch(resource -> isPrimary(resource, node, context))
        ? timers.findings(volume, node, period -> last(period, context, facts))
        : timers.failures(volume, node);
  }

  /** Below an omitted resource. If two other nodes have the timer, this is the third replica. */
  private boolean lacksSchedules(NodeName node, Context context) {
    long others =
        cluster.nodesOf(volume).stream()
            .filter(other -> !other.equals(node))
            .filter(other -> context.facts(other).stream().allMatch(this::hasTimer))
            .count();
    NodeFacts facts = context.facts(node).orElseThrow();
    return OmittedLayers.on(node, context).resources().findAny().isPresent()
        && (hasTimer(facts) ? !units().runsSchedules(facts) : others < 2);
  }

  private boolean hasTimer(NodeFacts facts) {
    return SnapshotTimers.of(facts).isThere(volume.name());
  }

  private static boolean isPrimary(Layer resource, NodeName node, Context context) {
    return context.engines().of(resource).states(context).stream()
        .anyMatch(
            state ->
                state.layer().equals(resource.name())
                    && state.node().equals(node)
                    && state.isInUse());
  }

  private Optional<Instant> last(Period period, Context context, LvmFacts facts) {
    return SnapshotVolume.of(volume, VgLayers.of(volume, cluster), context, facts).stream()
        .filter(snapshot -> snapshot.schedule().filter(period.word()::equals).isPresent())
        .flatMap(snapshot -> SnapshotTimers.instant(snapshot.taken()).stream())
        .max(Comparator.naturalOrder());
  }

  /**
   * The summary for the status: {@code snapshots every 1h, 24 kept, latest 2026-11-27T09:00:00Z}.
   */
  Optional<String> inWords(NodeName node, Context context, LvmFacts facts) {
    if (!isDeclaredOn(node)) {
      return Optional.empty();
    }
    Optional<Instant> last =
        volume.snapshots().stream()
            .flatMap(schedule -> last(schedule.period(), context, facts).stream())
            .max(Comparator.naturalOrder());
    return Optional.of(
        "snapshots "
            + SnapshotUnits.inWords(volume)
            + last.map(at -> ", latest " + at).orElse(", none yet"));
  }

  /** The script that the units run; it works without Cairn or the admin host. */
  static ManagedFile script() {
    return SnapshotScript.of(SCRIPT, BEGIN, FUNCTIONS);
  }

  private static final String BEGIN =
      """
      # sh thin-snapshots.sh CLUSTER GROUP VOLUME POOL MOST [below RESOURCE]... EVERY:SECONDS:KEEP...
      # Run by the units cairn-snapshots-VOLUME.service. Takes the snapshots that are due, where the pool
      # is less than MOST percent full, and deletes the oldest of each schedule beyond KEEP.
      cluster=$1 group=$2 volume=$3 pool=$4 most=$5 resources='' owner=''
      shift 5
      while [ "$1" = below ]; do resources=${resources:+$resources }$2 owner=$(uname -n)-; shift 2; done
      """;

  private static final String FUNCTIONS =
      Script.resource(ThinSchedule.class, "thin-snapshot-functions.sh").text();
}
