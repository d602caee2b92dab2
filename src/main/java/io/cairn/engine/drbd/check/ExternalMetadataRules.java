package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.step.BlankDevice;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.ExternalMetadata;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.BackingContent;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.drbd.state.MetadataPairing;
import io.cairn.graph.Below;
import io.cairn.graph.Manual;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a resource's external metadata devices. */
record ExternalMetadataRules(ResourceView view, Context context) {
  /** The superblock counts the device's sectors in 32 bits (drbd_main.c, md_size_sect). */
  private static final Size TOO_LARGE = new Size(512L << 32);

  /** The file has changed between internal and external metadata. */
  Optional<Finding> moved() {
    boolean isExternal = view.declared().metadata().isPresent();
    return view.everywhere().stream()
        .filter(
            on ->
                view.file(on.node())
                    .filter(file -> file.isOurs() && file.effective().contains("meta-disk"))
                    .filter(file -> file.hasExternalMetadata() != isExternal)
                    .isPresent())
        .findFirst()
        .map(
            on ->
                Finding.error(Code.DRBD_METADATA_MOVED)
                    .at(Location.replica(view.name(), on.node()))
                    .saw(
                        isExternal ? "internal metadata" : "external metadata",
                        isExternal ? "external metadata" : "internal metadata")
                    .because(
                        "The replicas would lose their history, and internal metadata would overwrite the end of the data.",
                        "Restore 'metadata' in the file as it was, or create another resource and copy the data."));
  }

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (ResourceView.OnNode on : view.seen()) {
      ExternalMetadata.of(view.declared(), on.node(), context.cluster())
          .flatMap(
              it ->
                  isUnpaired(on)
                      ? Optional.of(unpaired(on, it))
                      : bypassed(on)
                          .or(() -> obstacle(on, it).map(why -> unusable(on, it, why)))
                          .or(() -> size(on, it)))
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** Whether a node that has had a replica has data on its disk, but no metadata for that disk. */
  boolean isUnpaired(ResourceView.OnNode on) {
    return !context.isConverted(view.declared(), on.node())
        && on.known()
            .pairing()
            .filter(it -> it == MetadataPairing.FOREIGN || view.file(on.node()).isPresent())
            .isPresent()
        && on.known().disk().metadata() instanceof Metadata.None
        && on.known().disk().blankness() instanceof BackingContent.Carries
        && !isAttached(on);
  }

  private static boolean isAttached(ResourceView.OnNode on) {
    return on.minor().filter(minor -> !minor.disk().local().isDetached()).isPresent();
  }

  private Finding unpaired(ResourceView.OnNode on, ExternalMetadata external) {
    return Finding.error(Code.DRBD_METADATA_UNPAIRED)
        .at(place(on, external))
        .saw(
            on.known().pairing().equals(Optional.of(MetadataPairing.BYPASSED))
                ? disk(on) + " was mounted or written to without DRBD, and needs a full resync"
                : "data on %s, and a metadata device that is %s"
                    .formatted(disk(on), on.known().pairing().orElseThrow().word()),
            "the two devices that were used together, or a blank backing disk")
        .because(
            "The data may be stale, foreign, or the only copy. It is neither attached nor overwritten.",
            "If a device was replaced, bring the former one back. Otherwise see "
                + Manual.METADATA_DEVICE
                + ".");
  }

  private Optional<Finding> bypassed(ResourceView.OnNode on) {
    return on.known()
        .pairing()
        .filter(state -> state == MetadataPairing.BYPASSED && isAttached(on))
        .map(
            _ ->
                Finding.error(Code.DRBD_REPLICA_BYPASSED)
                    .at(Location.replica(view.name(), on.node()))
                    .saw(
                        disk(on)
                            + " was mounted or written to without DRBD, and then attached by hand",
                        "equal replicas")
                    .because(
                        "DRBD counts both replicas as up to date, but they differ. A failover could find a corrupt file system.",
                        "Choose the replica to keep, and give the other a full resync: see "
                            + Manual.BYPASSED_REPLICA
                            + "."));
  }

  private Optional<String> obstacle(ResourceView.OnNode on, ExternalMetadata external) {
    return on.known()
        .pairing()
        .flatMap(
            state ->
                switch (state) {
                  // DRBD_METADATA_UNREADABLE reports an I/O error
                  case PAIRED, UNREADABLE -> Optional.empty();
                  case BYPASSED -> Optional.of("metadata that lacks the writes made without DRBD");
                  case FOREIGN -> Optional.of("data that is not this resource's metadata");
                  case ABSENT, BLANK, ORPHANED ->
                      isAttached(on)
                          ? Optional.of(
                              "the resource is attached to other devices than the file names")
                          : obstacleToWriting(on, external);
                });
  }

  private Optional<String> obstacleToWriting(ResourceView.OnNode on, ExternalMetadata external) {
    BlockDevices blocks = on.facts().node().blocks();
    Optional<BlockDevices.Device> device = blocks.at(external.device());
    if (device.isEmpty()) {
      return Optional.of("no such device").filter(_ -> external.backing() instanceof Below.OnDisk);
    }
    return device.equals(blocks.at(disk(on)))
        ? Optional.of("the backing disk, by another name")
        : Stream.concat(
                blocks.users(device.get()).stream(),
                on.facts().node().writers(device.get()).stream())
            .findFirst();
  }

  private Finding unusable(ResourceView.OnNode on, ExternalMetadata external, String why) {
    return Finding.error(Code.DRBD_METADATA_DEVICE)
        .at(place(on, external))
        .saw(why, "the resource's current metadata device, or a blank and unused one")
        .because(
            "New metadata overwrites the device.",
            BlankDevice.advice(on.node(), external.device()));
  }

  private Optional<Finding> size(ResourceView.OnNode on, ExternalMetadata external) {
    Optional<Size> planned = context.sizeGrown(external.backing(), on.node());
    Optional<Size> needed =
        context
            .sizeGrown(context.cluster().below(view.declared(), on.node()), on.node())
            .map(Metadata::external);
    if (planned.isEmpty() || needed.isEmpty()) {
      return Optional.empty();
    }
    Size size = planned.get();
    // The superblock records the device's size (drbd_main.c, md_size_sect). A change is untested.
    Optional<String> wanted =
        size.compareTo(needed.get()) < 0 || size.compareTo(TOO_LARGE) >= 0
            ? Optional.of("at least " + needed.get() + ", and less than " + TOO_LARGE)
            : context
                .size(external.backing(), on.node())
                .filter(
                    now ->
                        !now.equals(size)
                            && on.known().pairing().equals(Optional.of(MetadataPairing.PAIRED)))
                .map(now -> "its current size, " + now);
    return wanted.map(
        text ->
            Finding.error(Code.DRBD_METADATA_SIZE)
                .at(place(on, external))
                .saw(size.toString(), text)
                .because(
                    "The metadata must cover the whole backing disk, and Cairn does not resize its device.",
                    "Change the sizes in the file, or replace the device: "
                        + Manual.METADATA_DEVICE
                        + "."));
  }

  private DevicePath disk(ResourceView.OnNode on) {
    return context.deviceBelow(view.declared(), on.node());
  }

  private Location place(ResourceView.OnNode on, ExternalMetadata external) {
    return Location.replica(view.name(), on.node()).within(external.device());
  }
}
