package io.cairn.engine.raid;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.BlockDevices.Device;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The arrays of a node that are not Cairn's, such as the system's. They are shown and never
 * changed. If the node has no declared array, the survey skips the array probes, and only the
 * output of lsblk(8) is known.
 *
 * @param views the declared arrays on the node
 */
record ForeignArrays(NodeName node, List<RaidView> views, NodeFacts facts, Cluster cluster) {
  ForeignArrays {
    views = List.copyOf(views);
  }

  /**
   * One foreign array.
   *
   * @param shape as in {@code raid1 of /dev/sda1, /dev/sdb1}
   * @param lack its missing members, in words; empty if there are none, or if unknown
   */
  private record Other(String path, String shape, Optional<String> lack, String correction) {}

  /** One line for each array. */
  List<NodeState> states() {
    return all().map(this::state).toList();
  }

  /** The findings of the foreign arrays. */
  List<Finding> findings() {
    return all().flatMap(other -> finding(other).stream()).toList();
  }

  /** The warning for an array of the administrator's that lacks members. */
  static Optional<Finding> degraded(
      MdArray array, NodeName node, NodeFacts facts, Cluster cluster) {
    ForeignArrays arrays = new ForeignArrays(node, List.of(), facts, cluster);
    return arrays.finding(arrays.other(array));
  }

  /** Those that are declared as existing are shown as layers instead. */
  private Stream<Other> all() {
    return notCairns()
        .filter(other -> !ExistingArrays.declares(other.path(), node, facts, cluster));
  }

  private Stream<Other> notCairns() {
    RaidFacts raid = RaidFacts.of(facts);
    return raid.unknown().isEmpty()
        ? raid.arrays().stream().filter(array -> isOther(array, raid)).map(this::other)
        : facts.blocks().devices().stream()
            .filter(device -> device.path().startsWith("/dev/md") && !device.type().equals("part"))
            .filter(_ -> views.isEmpty())
            .map(this::other);
  }

  private boolean isOther(MdArray array, RaidFacts raid) {
    return !new UndeclaredArrays(node, views, raid).has(array)
        && views.stream()
            .noneMatch(
                view ->
                    array.name().equals(Optional.of(view.fullName()))
                        || view.members().stream()
                            .anyMatch(member -> !RaidRules.isAway(member, array)));
  }

  private Other other(MdArray array) {
    Optional<String> lack =
        Optional.of(array.missing() + " of " + array.wanted() + " members missing")
            .filter(_ -> array.missing() > 0)
            .map(
                text ->
                    array.faulty().isEmpty()
                        ? text
                        : text + ", failed: " + String.join(", ", array.faulty()));
    return new Other(
        array.path(),
        shape(
            array.isStarted() ? array.level() : "not started,",
            array.members().stream().map(MdArray.Member::path)),
        lack,
        array.work().isPresent() ? "Wait for the rebuild to finish." : replace(array.path()));
  }

  /** A mirror with one member is degraded; for other levels lsblk does not show that. */
  private Other other(Device device) {
    return new Other(
        device.path(),
        shape(device.type(), device.parents().stream()),
        device.type().equals("raid1") && device.parents().size() == 1
            ? Optional.of("a mirror with only one member")
            : Optional.empty(),
        replace(device.path()));
  }

  private static String shape(String level, Stream<String> members) {
    return level + " of " + members.collect(Collectors.joining(", "));
  }

  private String replace(String path) {
    return "Replace the failed disk, and add the new partition to the array, on "
        + node
        + ":\n  mdadm --detail "
        + path
        + "\n  mdadm --manage "
        + path
        + " --add NEW_PART";
  }

  private NodeState state(Other other) {
    String name = other.path().substring("/dev/".length());
    return new NodeState(
        node,
        "array " + name,
        other.lack().isPresent() ? Health.DEGRADED : Health.OK,
        other.lack().map(lack -> lack + uses(other)).orElse(other.shape() + uses(other)),
        finding(other).stream().toList());
  }

  private String uses(Other other) {
    return facts
        .blocks()
        .behind(other.path())
        .map(BlockDevices::mounted)
        .filter(uses -> !uses.isEmpty())
        .map(uses -> ", " + String.join(", ", uses))
        .orElse("");
  }

  private Optional<Finding> finding(Other other) {
    return other
        .lack()
        .map(
            lack ->
                Finding.warning(Code.RAID_UNMANAGED_DEGRADED)
                    .at(Location.on(node, other.path()))
                    .saw(lack + uses(other), "all members")
                    .because(
                        "Another disk failure can destroy all data on the array. Cairn does not manage"
                            + " this array, and does not change it.",
                        other.correction()));
  }
}
