package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.engine.drbd.state.Metadata;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cluster file that replicates a file system of the first server to the second. */
public record ProtectionProposal(
    ForeignServer first, String mount, ForeignServer second, Optional<String> metadata) {
  /** The smallest volume that leaves that size beside DRBD's internal metadata. */
  public static Size withMetadata(Size data) {
    Extents extents = Extents.holding(data);
    while (Metadata.left(extents.size()).compareTo(data) < 0) {
      extents = extents.plus(new Extents(1));
    }
    return extents.size();
  }

  private MountInspection inspection() {
    return new MountInspection(mount, first.facts());
  }

  private List<Server> servers() {
    return Stream.of(first, second).map(it -> Server.of(it.ssh(), it.facts())).toList();
  }

  /** The reasons why there is no proposal. */
  public List<String> obstacles() {
    List<String> found = new ArrayList<>(inspection().obstacles());
    if (!found.isEmpty()) {
      return found;
    }
    choice().map(MetadataChoice::obstacle).orElseGet(this::extensionObstacle).ifPresent(found::add);
    if (secondGroup().isEmpty()) {
      found.add(
          "%s needs a volume group with %s free, in extents of 4 MiB: vgcreate %s DISK"
              .formatted(second.name(), spaceOnSecond(), preferredGroup()));
    }
    if (inspection().users().isEmpty()) {
      found.add("no running service uses " + mount + "; name one with --service UNIT");
    }
    if (ReplicationNetwork.among(servers()).isEmpty()) {
      found.add("the servers have no subnet in common for replication");
    }
    return found;
  }

  private static Stream<String> groupsWith(Size free, ForeignServer server) {
    return server.lvm().groups().found().stream()
        .flatMap(List::stream)
        .filter(group -> group.missing() == 0 && group.extent().equals(Extents.SIZE))
        .filter(group -> group.free().size().compareTo(free) >= 0)
        .map(Vg::name)
        .filter(LayerName::isValid);
  }

  private BlockDevices.Device data() {
    return inspection().device().orElseThrow();
  }

  private Optional<MetadataChoice> choice() {
    return metadata.map(path -> new MetadataChoice(path, data(), first.facts()));
  }

  private Optional<String> extensionObstacle() {
    Size added = new Size(withMetadata(data().size()).bytes() - data().size().bytes());
    return inspection()
        .extensionObstacle()
        .or(
            () ->
                Optional.of(preferredGroup())
                    .filter(group -> groupsWith(added, first).noneMatch(group::equals))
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
    List<String> groups = groupsWith(spaceOnSecond(), second).toList();
    return groups.contains(preferredGroup())
        ? Optional.of(preferredGroup())
        : groups.stream().findFirst();
  }

  /** The file's text; there must be no {@link #obstacles}. */
  public String text(String cluster) {
    FileDraft draft = new FileDraft();
    ReplicationNetwork network = ReplicationNetwork.among(servers()).getFirst();
    for (Server server : servers()) {
      draft.node(
          server.name().text(),
          "ssh: " + YamlScalars.text(server.ssh().toString()),
          "address: " + YamlScalars.text(network.addressOf(server).shortText()));
    }
    draft.networks.add("replication", network.subnet(), network.nic(), "DRBD does not encrypt");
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
        "prefer: " + first.name(),
        "source: " + first.name());
    String data = draft.name(resource + "-data");
    draft.layers.add(
        data,
        "the existing file system; this name becomes its label",
        "type: " + inspection().format(),
        "over: " + resource,
        "mount: " + mount,
        YamlScalars.list("options", inspection().options()));
    new ServiceLayers(inspection(), second.name()).add(draft, data);
    return draft
        .file("cairn protect", cluster, "failover: manual\nprotect: " + resource + "\n")
        .text();
  }

  /** The default name of the cluster. */
  public String clusterName() {
    return Proposal.clusterName(servers());
  }

  /** Two keys of the resource; an empty one is omitted. */
  private record Devices(String over, String metadata) {}

  private Devices separate(FileDraft draft, MetadataChoice choice) {
    String group = secondGroup().orElseThrow();
    draft.claim(group);
    second.volumes(group).forEach(volume -> draft.claim(volume.name()));
    String replica = draft.name("r0-disk");
    String meta = draft.name("r0-meta");
    group(draft, group, "nodes: [" + second.name() + "]");
    lv(draft, group, replica, choice.replica(), "the second replica");
    lv(draft, group, meta, choice.onPeer(), "its DRBD metadata");
    return new Devices(
        "over: " + perNode(choice.dataName(), replica),
        "metadata: " + perNode(choice.metadataName(), meta));
  }

  private String perNode(String onFirst, String onSecond) {
    return "{ %s: %s, %s: %s }".formatted(first.name(), onFirst, second.name(), onSecond);
  }

  private String volumes(FileDraft draft, Lv volume) {
    String other = secondGroup().orElseThrow();
    Stream.of(volume.group(), volume.name(), other).forEach(draft::claim);
    Size size = withMetadata(volume.size());
    if (List.of(volume.group(), other).contains(volume.name())) {
      // two layers cannot have one name, so the first server's volume is named by its path
      second.volumes(other).forEach(each -> draft.claim(each.name()));
      String replica = draft.name("r0-disk");
      volume(draft, other, replica, size, "nodes: [" + second.name() + "]");
      return perNode(YamlScalars.text(MountInspection.mapperPath(volume)), replica);
    }
    if (other.equals(volume.group())) {
      volume(draft, other, volume.name(), size, "");
      return YamlScalars.text(volume.name());
    }
    String replica = draft.name(volume.name());
    volume(draft, volume.group(), volume.name(), size, "nodes: [" + first.name() + "]");
    volume(draft, other, replica, size, "nodes: [" + second.name() + "]");
    return perNode(YamlScalars.text(volume.name()), replica);
  }

  private static void volume(FileDraft draft, String group, String name, Size size, String nodes) {
    group(draft, group, nodes);
    lv(draft, group, name, size, "the current size, plus DRBD's metadata");
  }

  private static void group(FileDraft draft, String group, String nodes) {
    draft.layers.add(
        YamlScalars.text(group),
        "its other volumes stay unchanged",
        "type: vg",
        "existing: true",
        nodes);
  }

  private static void lv(FileDraft draft, String group, String name, Size size, String why) {
    draft.layers.add(
        YamlScalars.text(name),
        why,
        "type: lv",
        "over: " + YamlScalars.text(group),
        "size: " + (size.bytes() >> 20) + "M");
  }
}
