package io.cairn.engine.drbd;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.storage.DrbdOptions.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

record ResourceGuide(Drbd layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        "The size of the smallest backing device"
            + (layer.metadata().isPresent() ? "" : ", less DRBD's metadata at its end")
            + measure.sizes().of(layer.name()).map(size -> ": at most " + size).orElse("")
            + ".");
  }

  @Override
  public List<String> failure() {
    if (cluster.isSingle(layer)) {
      return List.of(
          "The resource has no peer yet. After an I/O error DRBD detaches the backing disk, and all further I/O fails.");
    }
    List<NodeName> nodes = cluster.nodesOf(layer);
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "If a backing disk fails, DRBD detaches it and uses a peer's replica over the network. The layers above are not interrupted.");
    sentences.add(disconnected());
    for (int i = 0; i < nodes.size(); i++) {
      for (NodeName to : nodes.subList(i + 1, nodes.size())) {
        sentences.add(
            acknowledged(layer.options().protocol().between(nodes.get(i), to), nodes.get(i), to));
      }
    }
    return sentences;
  }

  private String disconnected() {
    return layer.isShared()
        ? "Both nodes are primary. If they are disconnected, I/O is suspended until one node has been fenced."
            + " The other one continues, and the fenced node is resynced when it returns."
        : "If the nodes are disconnected, the primary continues alone (with `failover: automatic`, once its peer is"
            + " fenced), and the peer is resynced when they reconnect. If both were written to, that is a split brain:"
            + " `cairn resolve` shows both sides and asks which one to keep.";
  }

  private static String acknowledged(Protocol protocol, NodeName one, NodeName other) {
    String between = "Between " + one + " and " + other + " (protocol " + protocol + ") ";
    return switch (protocol) {
      case A -> between + "if the primary fails, the remaining replica can lack the last writes.";
      case B -> between + "a write is only lost if both nodes lose power at the same time.";
      case C ->
          between
              + "the remaining replica has every write that was acknowledged while the nodes were connected.";
    };
  }

  @Override
  public List<Use> looking() {
    LayerName name = layer.name();
    List<Use> uses =
        new ArrayList<>(
            List.of(
                new Use("cat /proc/drbd", "shows roles, connection and disk states (DRBD 8.4)"),
                new Use("drbdadm role " + name, "shows the roles of the nodes"),
                new Use("drbdadm dstate " + name, "shows the disk states")));
    if (cluster.failover(layer) == Failover.AUTOMATIC) {
      uses.add(
          new Use(
              "crm_mon --one-shot --show-node-attributes",
              "shows Pacemaker's resource cairn-" + name));
      uses.add(
          new Use(
              "cibadmin --query --scope constraints",
              "shows the rules that place it; docs/high-availability.md explains their attributes"));
    }
    return uses;
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never(
        "is a DRBD resource, whose replicas would all have to shrink at the same moment. Create a smaller volume with"
            + " a new resource and copy the data, or use a volume on top of the resource.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(new KeptName("is a DRBD resource, which all nodes identify by its name"));
  }
}
