package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The proposal that puts a file system of the first server under DRBD in place. */
public record ProtectionProposal(ServerPair pair, String mount, Optional<String> metadata)
    implements PairProposal {
  /** The smallest volume that leaves that size beside DRBD's internal metadata. */
  public static Size withMetadata(Size data) {
    Extents extents = Extents.holding(data);
    while (Metadata.left(extents.size()).compareTo(data) < 0) {
      extents = extents.plus(new Extents(1));
    }
    return extents.size();
  }

  private MountInspection inspection() {
    return new MountInspection(mount, pair.first().facts());
  }

  @Override
  public List<String> obstacles() {
    List<String> found = new ArrayList<>(inspection().obstacles());
    if (!found.isEmpty()) {
      return found;
    }
    choice().map(MetadataChoice::obstacle).orElseGet(this::extensionObstacle).ifPresent(found::add);
    if (secondGroup().isEmpty()) {
      found.add(ServerPair.lacksGroup(pair.second(), spaceOnSecond(), preferredGroup()));
    }
    found.addAll(pair.obstacles(inspection()));
    return found;
  }

  private BlockDevices.Device data() {
    return inspection().device().orElseThrow();
  }

  private Optional<MetadataChoice> choice() {
    return metadata.map(path -> new MetadataChoice(path, data(), pair.first().facts()));
  }

  private Optional<String> extensionObstacle() {
    Size added = new Size(withMetadata(data().size()).bytes() - data().size().bytes());
    return inspection()
        .extensionObstacle()
        .or(
            () ->
                Optional.of(preferredGroup())
                    .filter(
                        group ->
                            ServerPair.groupsWith(added, pair.first()).noneMatch(group::equals))
                    .map(
                        group ->
                            "%s needs %s free for DRBD's metadata, in extents of 4 MiB"
                                .formatted(group, added)))
        .map(
            cause ->
                "%s; nothing is shrunk, so name a blank device of at least %s with --metadata"
                    .formatted(cause, Metadata.external(data().size())));
  }

  private Size spaceOnSecond() {
    return choice()
        .map(it -> new Size(it.replica().bytes() + it.onPeer().bytes()))
        .orElseGet(() -> withMetadata(data().size()));
  }

  private String preferredGroup() {
    return inspection().volume().map(Lv::group).orElse("vg0");
  }

  private Optional<String> secondGroup() {
    List<String> groups = ServerPair.groupsWith(spaceOnSecond(), pair.second()).toList();
    return groups.contains(preferredGroup())
        ? Optional.of(preferredGroup())
        : groups.stream().findFirst();
  }

  @Override
  public String text(String cluster) {
    FileDraft draft = pair.draft();
    Devices devices =
        choice()
            .map(it -> separate(draft, it))
            .orElseGet(
                () ->
                    new Devices(
                        "over: " + volumes(draft, inspection().volume().orElseThrow()), ""));
    String resource = draft.name("r0");
    draft.layers.add(
        resource,
        "the data is copied from the source",
        "type: drbd",
        devices.over(),
        devices.metadata(),
        "prefer: " + pair.first().name(),
        "source: " + pair.first().name());
    String data = draft.name(resource + "-data");
    draft.layers.add(
        data,
        "the existing file system; this name becomes its label",
        "type: " + inspection().format(),
        "over: " + resource,
        "mount: " + mount,
        YamlScalars.list("options", inspection().options()));
    new ServiceLayers(inspection(), pair.second().name()).add(draft, data);
    if (canBeRehearsed()) {
      RehearsalOffer.describeForLater(draft.layers, spaceOnSecond(), hasRoomForSnapshots());
    }
    return ServerPair.text(draft, cluster, resource);
  }

  /** A rehearsal needs the volume as a layer, which one that is named like a group is not. */
  private boolean canBeRehearsed() {
    return metadata.isEmpty()
        && List.of("ext4", "xfs").contains(inspection().format())
        && !isNamedLikeGroup(inspection().volume().orElseThrow());
  }

  private boolean isNamedLikeGroup(Lv volume) {
    return List.of(volume.group(), secondGroup().orElseThrow()).contains(volume.name());
  }

  private boolean hasRoomForSnapshots() {
    Size onSecond = RehearsalOffer.withRoom(spaceOnSecond());
    Size onFirst = new Size(onSecond.bytes() - data().size().bytes());
    return ServerPair.groupsWith(onFirst, pair.first()).anyMatch(preferredGroup()::equals)
        && ServerPair.groupsWith(onSecond, pair.second())
            .anyMatch(secondGroup().orElseThrow()::equals);
  }

  /** Two keys of the resource; an empty one is omitted. */
  private record Devices(String over, String metadata) {}

  private Devices separate(FileDraft draft, MetadataChoice choice) {
    String group = secondGroup().orElseThrow();
    draft.claim(group);
    pair.second().volumes(group).forEach(volume -> draft.claim(volume.name()));
    String replica = draft.name("r0-disk");
    String meta = draft.name("r0-meta");
    ServerPair.group(draft, group, "nodes: [" + pair.second().name() + "]");
    ServerPair.lv(draft, group, replica, choice.replica(), "the second replica");
    ServerPair.lv(draft, group, meta, choice.onPeer(), "its DRBD metadata");
    return new Devices(
        "over: " + pair.perNode(choice.dataName(), replica),
        "metadata: " + pair.perNode(choice.metadataName(), meta));
  }

  private String volumes(FileDraft draft, Lv volume) {
    String other = secondGroup().orElseThrow();
    Stream.of(volume.group(), volume.name(), other).forEach(draft::claim);
    Size size = withMetadata(volume.size());
    if (isNamedLikeGroup(volume)) {
      // two layers cannot have one name, so the first server's volume is named by its path
      pair.second().volumes(other).forEach(each -> draft.claim(each.name()));
      String replica = draft.name("r0-disk");
      volume(draft, other, replica, size, "nodes: [" + pair.second().name() + "]");
      return pair.perNode(YamlScalars.text(MountInspection.mapperPath(volume)), replica);
    }
    if (other.equals(volume.group())) {
      volume(draft, other, volume.name(), size, "");
      return YamlScalars.text(volume.name());
    }
    String replica = draft.name(volume.name());
    volume(draft, volume.group(), volume.name(), size, "nodes: [" + pair.first().name() + "]");
    volume(draft, other, replica, size, "nodes: [" + pair.second().name() + "]");
    return pair.perNode(YamlScalars.text(volume.name()), replica);
  }

  private static void volume(FileDraft draft, String group, String name, Size size, String nodes) {
    ServerPair.group(draft, group, nodes);
    ServerPair.lv(draft, group, name, size, "the current size, plus DRBD's metadata");
  }
}
