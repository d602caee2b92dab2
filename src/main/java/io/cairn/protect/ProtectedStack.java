package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.FileSystem;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;

/** A file system that is put under DRBD in place. */
record ProtectedStack(
    Cluster cluster, Drbd resource, NodeName source, MetadataPlace place, FileSystem fileSystem)
    implements Protection {
  static final String PLAIN =
      "only two nodes, 'failover: manual', and this resource with its volumes, file system and services";

  /** Empty without the key, or if the resource has another shape. */
  static Optional<ProtectedStack> of(Cluster cluster) {
    return Protection.resourceOf(cluster)
        .flatMap(resource -> resource.source().flatMap(source -> of(cluster, resource, source)));
  }

  private static Optional<ProtectedStack> of(Cluster cluster, Drbd resource, NodeName source) {
    return cluster.above(resource).stream()
        .filter(FileSystem.class::isInstance)
        .findFirst()
        .flatMap(
            upper ->
                MetadataPlace.of(resource, source, cluster)
                    .map(
                        place ->
                            new ProtectedStack(
                                cluster, resource, source, place, (FileSystem) upper)));
  }

  @Override
  public List<FileSystem> fileSystems() {
    return List.of(fileSystem);
  }

  /** Empty unless the source's volume is a layer. */
  Optional<MetadataPlace.Appended> appended() {
    return place instanceof MetadataPlace.Appended it ? Optional.of(it) : Optional.empty();
  }

  DevicePath disk() {
    return new DevicePath(Probe.pathBelow(resource, source, cluster));
  }

  String tag() {
    return SnapshotTags.cluster(cluster.name());
  }

  String fstabPrefix() {
    return "# protected by Cairn as " + name() + ": ";
  }

  /** A shell condition: the fstab line is commented out. */
  String isRetired() {
    return "grep -q -F " + Shell.quote(fstabPrefix()) + " /etc/fstab";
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
    return hasOnlyStorageAndServices()
        && appended()
            .map(it -> cluster.layer(it.group()).isExisting() && it.volume().cache().isEmpty())
            .orElseGet(() -> cluster.bottomUpOn(source).equals(cluster.upFrom(resource)));
  }

  /** Defines the functions of services.sh and functions.sh for the rest of a step. */
  Command functions() {
    return Command.script(
        Script.of("disk=@disk@ format=@format@ mount=@mount@ options=@options@ retired=@retired@\n")
                .with("disk", disk())
                .with("format", fileSystem.format().word())
                .with("mount", mount())
                .with(
                    "options",
                    fileSystem.options().isEmpty()
                        ? "defaults"
                        : String.join(",", fileSystem.options()))
                .with("retired", fstabPrefix())
                .text()
            + serviceFunctions()
            + Protection.script("functions.sh").text());
  }

  /** The volume has the file system with which the protection began. */
  Guard holdsRecordedData() {
    return Guard.that(
        disk() + " holds the recorded file system",
        "read -r uuid < %s/uuid\n[ \"$(blkid --probe --usages filesystem --match-tag UUID --output value -- %s)\" = \"$uuid\" ]"
            .formatted(record(), disk()));
  }
}
