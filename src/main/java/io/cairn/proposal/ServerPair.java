package io.cairn.proposal;

import io.cairn.engine.lvm.state.Vg;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The server that has the data, and the one that gets the second replica. */
public record ServerPair(ForeignServer first, ForeignServer second) {
  /** The default name of the cluster. */
  public String clusterName() {
    return Proposal.clusterName(servers());
  }

  private List<Server> servers() {
    return Stream.of(first, second).map(it -> Server.of(it.ssh(), it.facts())).toList();
  }

  /** The obstacles that do not concern storage. */
  List<String> obstacles(MountInspection data) {
    List<String> found = new ArrayList<>();
    if (data.users().isEmpty()) {
      found.add("no running service uses " + data.mount() + "; name one with --service UNIT");
    }
    if (ReplicationNetwork.among(servers()).isEmpty()) {
      found.add("the servers have no subnet in common for replication");
    }
    return found;
  }

  /** A file with the nodes and the replication network. */
  FileDraft draft() {
    FileDraft draft = new FileDraft();
    ReplicationNetwork network = ReplicationNetwork.among(servers()).getFirst();
    for (Server server : servers()) {
      draft.node(
          server.name().text(),
          "ssh: " + YamlScalars.text(server.ssh().toString()),
          "address: " + YamlScalars.text(network.addressOf(server).shortText()));
    }
    draft.networks.add("replication", network.subnet(), network.nic(), "DRBD does not encrypt");
    return draft;
  }

  String perNode(String onFirst, String onSecond) {
    return "{ %s: %s, %s: %s }".formatted(first.name(), onFirst, second.name(), onSecond);
  }

  static String text(FileDraft draft, String cluster, String resource) {
    return draft
        .file("cairn protect", cluster, "failover: manual\nprotect: " + resource + "\n")
        .text();
  }

  static Stream<String> groupsWith(Size free, ForeignServer server) {
    return server.lvm().groups().found().stream()
        .flatMap(List::stream)
        .filter(group -> group.missing() == 0 && group.extent().equals(Extents.SIZE))
        .filter(group -> group.free().size().compareTo(free) >= 0)
        .map(Vg::name)
        .filter(LayerName::isValid);
  }

  static String lacksGroup(ForeignServer server, Size free, String name) {
    return "%s needs a volume group with %s free, in extents of 4 MiB: vgcreate %s DISK"
        .formatted(server.name(), free, name);
  }

  static void group(FileDraft draft, String group, String nodes) {
    draft.layers.add(
        YamlScalars.text(group),
        "its other volumes stay unchanged",
        "type: vg",
        "existing: true",
        nodes);
  }

  static void lv(FileDraft draft, String group, String name, Size size, String why) {
    draft.layers.add(
        YamlScalars.text(name),
        why,
        "type: lv",
        "over: " + YamlScalars.text(group),
        "size: " + (size.bytes() >> 20) + "M");
  }
}
