package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.MinorPortAllocation;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Service;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layers that the key {@code protect} refers to.
 *
 * @param source the server that has the data
 */
record ProtectedStack(
    Cluster cluster, Drbd resource, NodeName source, MetadataPlace place, FileSystem fileSystem) {
  static final String PLAIN =
      "only two nodes, 'failover: manual', and this resource with its volumes, file system and services";

  /** Empty without the key, or if the resource has another shape. */
  static Optional<ProtectedStack> of(Cluster cluster) {
    return DeclaredResources.all(cluster).stream()
        .filter(resource -> cluster.protects().equals(Optional.of(resource.name())))
        .findFirst()
        .flatMap(resource -> resource.source().flatMap(source -> of(cluster, resource, source)));
  }

  private static Optional<ProtectedStack> of(Cluster cluster, Drbd resource, NodeName source) {
    return cluster.nodesOf(resource).size() == 2 && !cluster.adopts()
        ? cluster.above(resource).stream()
            .filter(FileSystem.class::isInstance)
            .findFirst()
            .flatMap(
                upper ->
                    MetadataPlace.of(resource, source, cluster)
                        .map(
                            place ->
                                new ProtectedStack(
                                    cluster, resource, source, place, (FileSystem) upper)))
        : Optional.empty();
  }

  LayerName name() {
    return resource.name();
  }

  NodeName peer() {
    return cluster.nodesOf(resource).stream()
        .filter(node -> !node.equals(source))
        .findFirst()
        .orElseThrow();
  }

  /** Empty unless the source's volume is a layer. */
  Optional<MetadataPlace.Appended> appended() {
    return place instanceof MetadataPlace.Appended it ? Optional.of(it) : Optional.empty();
  }

  DevicePath disk() {
    return new DevicePath(Probe.pathBelow(resource, source, cluster));
  }

  String mount() {
    return fileSystem.mount();
  }

  String tag() {
    return SnapshotTags.cluster(cluster.name());
  }

  /** The directory on the source with the former settings, and the markers of the stages. */
  String record() {
    return DrbdPaths.protection(name());
  }

  String fstabPrefix() {
    return "# protected by Cairn as " + name() + ": ";
  }

  /** A shell condition: the fstab line is commented out. */
  String isRetired() {
    return "grep -q -F " + Shell.quote(fstabPrefix()) + " /etc/fstab";
  }

  List<Service> services() {
    return cluster.above(fileSystem).stream()
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .toList();
  }

  ResourceView view(Context context) {
    return ResourceView.of(resource, context, MinorPortAllocation.in(context));
  }

  /** Whether DRBD has dropped the source's disk, as it does after an I/O error. */
  boolean isDetached(Context context) {
    return view(context)
        .on(source)
        .flatMap(ResourceView.OnNode::minor)
        .filter(minor -> minor.disk().local().isDetached())
        .isPresent();
  }

  /** Whether the file declares {@link #PLAIN}: all that the switch and its reversal handle. */
  boolean isPlain() {
    return cluster.nodes().size() == 2
        && cluster.failover() == Failover.MANUAL
        && Stream.of(cluster.backup(), cluster.firewall(), cluster.notifications(), cluster.ups())
            .allMatch(Optional::isEmpty)
        && appended()
            .map(it -> cluster.layer(it.group()).isExisting() && it.volume().cache().isEmpty())
            .orElseGet(() -> cluster.bottomUpOn(source).equals(cluster.upFrom(resource)))
        && fileSystem.snapshots().isEmpty()
        && cluster.layers().values().stream()
            .allMatch(
                layer ->
                    cluster.upFrom(layer).contains(fileSystem)
                        || (layer instanceof Service service && services().contains(service)));
  }

  /** Defines the functions of functions.sh for the rest of a step. */
  Command functions() {
    return Command.script(
        Script.of(
                    "disk=@disk@ format=@format@ mount=@mount@ options=@options@\nrecord=@record@ resource=@resource@ retired=@retired@ services=@services@\n")
                .with("disk", disk())
                .with("format", fileSystem.format().word())
                .with("mount", mount())
                .with(
                    "options",
                    fileSystem.options().isEmpty()
                        ? "defaults"
                        : String.join(",", fileSystem.options()))
                .with("retired", fstabPrefix())
                .with("record", record())
                .with("resource", name())
                .with(
                    "services",
                    services().stream().map(Service::unit).collect(Collectors.joining(" ")))
                .text()
            + script("functions.sh").text());
  }

  /** The volume has the file system with which the protection began. */
  Guard holdsRecordedData() {
    return Guard.that(
        disk() + " holds the recorded file system",
        "read -r uuid < %s/uuid\n[ \"$(blkid --probe --usages filesystem --match-tag UUID --output value -- %s)\" = \"$uuid\" ]"
            .formatted(record(), disk()));
  }

  static Script script(String name) {
    return Script.resource(ProtectedStack.class, name).withoutFinalNewline();
  }

  static String shell(List<Command> commands) {
    return commands.stream().map(Command::toShell).collect(Collectors.joining("\n"));
  }
}
