package io.cairn.engine.drbd.check;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.ReplicaRebuild;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.BackingContent;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.graph.Below;
import io.cairn.graph.Luks;
import io.cairn.graph.Volume;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The checks of the backing disks of a resource that is not created yet. */
record BackingDiskRules(ResourceView view, Context context) {

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    List<ResourceView.OnNode> checked =
        view.seen().stream()
            .filter(on -> !context.isConverted(view.declared(), on.node()))
            .toList();
    for (ResourceView.OnNode on : checked) {
      missing(on).or(() -> renamed(on)).ifPresent(findings::add);
      metadata(on).ifPresent(findings::add);
      if (on.known().disk().metadata() instanceof Metadata.None
          && !new ExternalMetadataRules(view, context).isUnpaired(on)) {
        inUse(on).or(() -> carries(on)).ifPresent(findings::add);
      }
    }
    sizes().filter(_ -> checked.size() == view.seen().size()).ifPresent(findings::add);
    if (findings.isEmpty()) {
      noneLeft().ifPresent(findings::add);
    }
    return findings;
  }

  /**
   * The resource was active before, but no disk has a replica: the disks were swapped or the data
   * is lost.
   */
  private Optional<Finding> noneLeft() {
    boolean isBlank =
        view.isWhole()
            && view.seen().stream()
                .allMatch(
                    on ->
                        on.isNew()
                            && (on.known().disk().kernelPath().isPresent() || isOverLuks(on)));
    return view.seen().stream()
        .filter(on -> on.known().mark().isPresent() || !on.known().roles().isEmpty())
        .findFirst()
        .filter(_ -> isBlank)
        .map(
            on ->
                Finding.error(Code.DRBD_NO_REPLICA)
                    .at(Location.of(view.name()))
                    .saw(
                        "the resource was active on " + on.node() + ", and no disk holds its data",
                        "a replica on at least one node")
                    .because(
                        "If it were created again, the resource and all layers above it would be empty.",
                        "Check that the file names the right disks, and whether an old disk is still readable. To start again without"
                            + " the data:\n  cairn destroy "
                            + view.name()
                            + " --destroy "
                            + view.name()
                            + "\n  cairn apply"));
  }

  /** Then a blank disk has no backing device yet. */
  private boolean isOverLuks(ResourceView.OnNode on) {
    return context.cluster().below(view.declared(), on.node()) instanceof Below.OnLayer(var lower)
        && context.cluster().layer(lower) instanceof Luks luks
        && context.engines().of(luks).states(context).stream()
            .anyMatch(
                state ->
                    state.layer().equals(lower)
                        && state.node().equals(on.node())
                        && state.activity().equals(Activity.ABSENT));
  }

  private DevicePath disk(ResourceView.OnNode on) {
    return context.deviceBelow(view.declared(), on.node());
  }

  private Location place(ResourceView.OnNode on) {
    return Location.replica(view.name(), on.node()).within(disk(on));
  }

  private Optional<Finding> missing(ResourceView.OnNode on) {
    boolean isDisk = context.cluster().below(view.declared(), on.node()) instanceof Below.OnDisk;
    return isDisk && on.known().disk().size().isEmpty() && on.known().disk().kernelPath().isEmpty()
        ? Optional.of(
            Finding.error(Code.DRBD_DISK_NOT_FOUND)
                .at(place(on))
                .saw("no block device of that name", "the disk that the cluster file names")
                .because(
                    "Both nodes need a backing disk for their replica.",
                    "List the disks:\n  ls -l /dev/disk/by-id/"))
        : Optional.empty();
  }

  /** Without {@code was}, a new name declares a new, empty volume. */
  private Optional<Finding> renamed(ResourceView.OnNode on) {
    BlockDevices blocks = on.facts().node().blocks();
    boolean isNewVolume =
        context.cluster().below(view.declared(), on.node()) instanceof Below.OnLayer(var lower)
            && context.cluster().layer(lower) instanceof Volume
            && blocks.at(disk(on)).isEmpty();
    return view.file(on.node()).filter(_ -> isNewVolume && on.isUpToDate()).stream()
        .flatMap(file -> file.ends().stream())
        .filter(end -> end.host().equals(on.node().text()) && blocks.behind(end.disk()).isPresent())
        .findFirst()
        .map(
            end ->
                Finding.error(Code.DRBD_BACKING_VOLUME_CHANGES)
                    .at(place(on))
                    .saw("the replica on " + end.disk(), "that volume in the cluster file")
                    .because(
                        "The resource would be configured for a new, empty volume, and would not start again.",
                        "Restore the volume's name in the file. To rename a volume, use 'cairn rename'."));
  }

  private Optional<Finding> metadata(ResourceView.OnNode on) {
    return switch (on.known().disk().metadata()) {
      case Metadata.None _, Metadata.OutOfReach _, Metadata.AtOldOffset _, Metadata.ToInsert _ ->
          Optional.empty();
      case Metadata.Unknown(_) when followsFromAnother(on) -> Optional.empty();
      case Metadata.Unknown seen when seen.equals(Metadata.OF_NINE) -> Optional.of(ofNine(on));
      case Metadata.Unknown(var why) ->
          Optional.of(
              Finding.error(Code.DRBD_METADATA_UNREADABLE)
                  .at(place(on))
                  .saw(why, "readable metadata")
                  .because(
                      "Nothing is planned on a disk that may hold data.",
                      "Look for disk errors, then dump the metadata, on "
                          + on.node()
                          + ":\n  journalctl --dmesg | grep -i error\n  drbdadm dump-md "
                          + view.name()));
      case Metadata.JustCreated _, Metadata.Used _ ->
          view.file(on.node()).isPresent() || on.minor().isPresent() || isRelatedReplica(on)
              ? Optional.empty()
              : UndeclaredResources.onDisk(view.declared(), on, context)
                  .or(() -> Optional.of(foreignMetadata(on)));
    };
  }

  private Finding ofNine(ResourceView.OnNode on) {
    return Finding.error(Code.DRBD_VERSION_9_METADATA)
        .at(place(on))
        .saw("metadata of DRBD 9", "a blank disk, or a DRBD 8.4 replica")
        .because(
            "The disk comes from another cluster, and may hold data that is still needed.",
            BlankDevice.advice(on.node(), disk(on)));
  }

  /**
   * Whether the disk holds the peer's data generation or an ancestor of it: the node was
   * reinstalled and kept its disks.
   */
  private boolean isRelatedReplica(ResourceView.OnNode on) {
    return view.seen().stream()
        .filter(other -> !other.equals(on) && view.file(other.node()).isPresent())
        .flatMap(other -> other.ids().stream())
        .anyMatch(
            ids ->
                on.ids()
                    .filter(own -> ids.isSameAs(own) || ids.isAheadOf(own) || own.isAheadOf(ids))
                    .isPresent());
  }

  /** Whether DRBD has detached the disk itself, or mistakes this node for another by its name. */
  private boolean followsFromAnother(ResourceView.OnNode on) {
    boolean hasLostItsDisk = on.minor().filter(m -> m.disk().local().isDetached()).isPresent();
    // new metadata on the peer would make this stale disk the source of a resync, once it is
    // attached again
    boolean isOnlyCopy =
        !context.mayDestroy(view.declared())
            && view.seen().stream()
                .anyMatch(other -> other.known().disk().metadata() instanceof Metadata.None);
    return (hasLostItsDisk && !isOnlyCopy)
        || !on.facts().node().system().hostName().equals(on.node().text());
  }

  private Finding foreignMetadata(ResourceView.OnNode on) {
    return Finding.error(Code.DRBD_UNKNOWN_METADATA)
        .at(place(on))
        .saw("DRBD metadata, but no " + DrbdPaths.resource(view.name()), "a blank disk")
        .because(
            "The disk may be a replica of another resource.",
            BlankDevice.advice(on.node(), disk(on)));
  }

  private Optional<Finding> inUse(ResourceView.OnNode on) {
    BlockDevices blocks = on.facts().node().blocks();
    return blocks
        .at(disk(on))
        .flatMap(
            device -> {
              List<String> users = new ArrayList<>();
              users.addAll(BlockDevices.mounted(device));
              blocks.over(device).forEach(over -> users.add(over.type() + " " + over.path()));
              users.addAll(on.facts().node().writers(device));
              return users.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", users));
            })
        .map(
            users ->
                Finding.error(Code.DRBD_DISK_IN_USE)
                    .at(place(on))
                    .saw(users, "an unused disk")
                    .because(
                        "DRBD would overwrite the disk while it is in use.",
                        "Name another disk, or free this one."));
  }

  private Optional<Finding> carries(ResourceView.OnNode on) {
    return on.known().disk().blankness() instanceof BackingContent.Carries(var what)
        ? Optional.of(
            Finding.error(Code.DRBD_DISK_NOT_BLANK)
                .at(place(on))
                .saw(what, "no signature, and zeros at its beginning")
                .because(
                    "Existing data is not taken over: DRBD stores its metadata at the end of the disk, where a file system may have data.",
                    BlankDevice.advice(on.node(), disk(on))))
        : Optional.empty();
  }

  private Optional<Finding> sizes() {
    // with one replica left, the size that the new disk needs is checked elsewhere
    if (!view.isWhole()
        || view.seen().stream().noneMatch(ResourceView.OnNode::isNew)
        || ReplicaRebuild.of(view).isPresent()) {
      return Optional.empty();
    }
    List<Size> sizes =
        view.seen().stream()
            .flatMap(on -> on.known().disk().size().stream())
            .distinct()
            .sorted()
            .toList();
    boolean isKnown = view.seen().stream().allMatch(on -> on.known().disk().size().isPresent());
    return isKnown && sizes.size() == 2 && !isLessThePair(sizes) && isComparable()
        ? Optional.of(
            Finding.error(Code.DRBD_SIZES_DIFFER)
                .at(Location.of(view.name()))
                .saw(sectors(), "the same number of sectors on both nodes")
                .because(
                    "The resource has the size of the smaller disk. The rest of the larger disk is unused, and a replacement may turn out too small.",
                    "Use the same size on both nodes, for example with partitions:\n  p0: { type: partition, over: DISK, size: 100G }"))
        : Optional.empty();
  }

  /** Whether the sizes differ only by the metadata of the pair's lower resource. */
  private boolean isLessThePair(List<Size> sizes) {
    return view.declared().pair().isPresent()
        && Metadata.left(sizes.getLast()).equals(sizes.getFirst());
  }

  /**
   * Existing disks are not compared with planned ones: a declared partition size equalizes them.
   */
  private boolean isComparable() {
    return view.seen().stream()
                .map(on -> on.known().disk().kernelPath().isPresent())
                .distinct()
                .count()
            == 1
        && (view.seen().getFirst().known().disk().kernelPath().isPresent() || !hasDeclaredSize());
  }

  private boolean hasDeclaredSize() {
    return context.cluster().lowerLayers(view.declared()).stream()
        .anyMatch(
            lower ->
                lower instanceof io.cairn.graph.Partition partition
                    && partition.size().isPresent());
  }

  private String sectors() {
    return String.join(
        ", ",
        view.seen().stream()
            .map(
                on ->
                    on.node()
                        + ": "
                        + on.known().disk().size().map(Size::sectors).orElse(0L)
                        + " sectors")
            .toList());
  }
}
