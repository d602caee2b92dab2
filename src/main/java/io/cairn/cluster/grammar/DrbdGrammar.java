package io.cairn.cluster.grammar;

import static io.cairn.cluster.grammar.FieldValues.isTrue;
import static io.cairn.cluster.grammar.FieldValues.text;
import static io.cairn.cluster.grammar.LayerGrammar.nodes;
import static io.cairn.cluster.grammar.LayerGrammar.over;
import static io.cairn.cluster.grammar.LayerGrammar.typeKey;

import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Value;
import io.cairn.graph.Below;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Readiness;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import io.cairn.graph.storage.PerPeer;
import io.cairn.graph.unit.Size;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The grammar of the DRBD type. */
public final class DrbdGrammar {
  public static final String PRIMARIES = "primaries";
  public static final String PEER = "peer";
  public static final String MAX_LAG = "max-lag";

  static final LayerType DRBD =
      new LayerType(
          "drbd",
          ProvidedKind.REPLICA,
          List.of(
              ProvidedKind.DISK,
              ProvidedKind.PARTITION,
              ProvidedKind.ARRAY,
              ProvidedKind.ENCRYPTED,
              ProvidedKind.VOLUME,
              ProvidedKind.THIN),
          "DRBD replicates a block device of each node.",
          Form.of(
                  typeKey("drbd"),
                  over(
                      "The backing device: a disk, partition, array or volume.",
                      "/dev/disk/by-id/virtio-store1"),
                  nodes(),
                  Key.optional(
                      PEER,
                      Shape.Choice.of("later"),
                      "none; required with one node",
                      "Builds the resource on one node, without replication, until you [add the second server](../recipes/one-server.md#add-the-second-server).",
                      "later"),
                  Key.optional(
                      "prefer",
                      new Shape.Text(TextRule.NODE_NAME),
                      "the first of its nodes",
                      "The preferred primary node.",
                      "node1"),
                  Key.optional(
                      "source",
                      new Shape.Text(TextRule.NODE_NAME),
                      "the `prefer` node",
                      "The sync source for the initial sync, unless both disks are provably blank.",
                      "node1"),
                  Key.optional(
                      "network",
                      new Shape.Text(TextRule.NETWORK_NAME),
                      "the network that contains the nodes' `address`",
                      "The replication network.",
                      "replication"),
                  Key.optional(
                      "address",
                      new Shape.Text(TextRule.ADDRESS),
                      "none; required with three nodes",
                      "With three nodes: the floating IP that the third node connects to. It follows the primary of the first two nodes."
                          + " It is in the replication network, in a WireGuard network, or in a network to which the third node is routed.",
                      "10.1.1.30"),
                  Key.optional(
                      "protocol",
                      new Shape.ByNode(Shape.Choice.of("A", "B", "C")),
                      "C",
                      "The replication protocol. A write completes with C (synchronous) on both disks, with B on the local disk and"
                          + " in the peer's memory, with A (asynchronous) on the local disk. With A a failover can lose the latest writes."
                          + " A per-node value applies to that node's connections.",
                      "C"),
                  Key.optional(
                      "link",
                      new Shape.ByNode(Shape.Choice.of("lan", "wan")),
                      "lan",
                      "The type of the replication link. On a WAN link DRBD uses longer timeouts and checksum-based resync. A"
                          + " per-node value applies to that node's connections.",
                      "wan"),
                  Key.optional(
                      "on-congestion",
                      new Shape.ByNode(Shape.Choice.of("block", "pull-ahead")),
                      "block",
                      "The congestion policy when writes exceed the link's bandwidth: with block, writers wait; with pull-ahead, the"
                          + " peer falls behind and is resynced later. pull-ahead requires protocol A.",
                      "pull-ahead"),
                  Key.optional(
                      MAX_LAG,
                      new Shape.Text(TextRule.READY_TIMEOUT),
                      "no limit",
                      "With three nodes: how far the third replica may be [behind](../monitoring.md#lag-of-the-third-replica) before `status` warns and `notify` alerts: 10s to 1h.",
                      "5m"),
                  Key.optional(
                      "rate",
                      new Shape.ByNode(new Shape.Text(TextRule.SIZE)),
                      "derived from the NIC's speed and the disks; low on a WAN link, whose bandwidth is unknown",
                      "The maximum resync rate, per second. On a WAN link use a third of the bandwidth: 4M for 100 Mbit/s. A"
                          + " per-node value applies to that node's connections.",
                      "100M"),
                  Key.optional(
                      "resync-snapshot",
                      new Shape.Flag(),
                      "true on a thin volume, otherwise false",
                      "Whether a node snapshots its replica before a resync makes it inconsistent. The snapshot is removed after the"
                          + " resync. For a thick volume it needs as much free space as the volume's size.",
                      "true"),
                  Key.optional(
                      PRIMARIES,
                      new Shape.Count(1, 2),
                      "1",
                      "The number of simultaneous primaries. Dual-primary mode (2) requires a gfs2 on top and 'failover: automatic'.",
                      "2"),
                  Key.optional(
                      "metadata",
                      new Shape.Over(Shape.Many.ONE),
                      "internal, at the end of the backing device",
                      "With two nodes: a disk, partition, array or lv for external metadata. It needs 1 MiB, plus 32 MiB for each TiB of data.",
                      "/dev/disk/by-id/virtio-meta1"),
                  DrbdSettingsGrammar.KEY,
                  BackupGrammar.ofLayer())
              .elsewhere(
                  "snapshots",
                  "declare them for the thin volume (thin) below the resource, or for a thin volume or a btrfs over it"),
          LayerPages.DRBD,
          DrbdGrammar::resource);

  private DrbdGrammar() {}

  private static Layer resource(LayerName name, Below over, Value.Fields layer) {
    return new Drbd(
        name,
        over,
        FieldValues.nodes(layer),
        layer.word("prefer").map(word -> new NodeName(word.text())),
        layer.word("source").map(word -> new NodeName(word.text())),
        layer.word("network").map(word -> new NetworkName(word.text())),
        new DrbdOptions(
            perPeer(
                layer, "protocol", DrbdOptions.DEFAULT.protocol(), DrbdOptions.Protocol::valueOf),
            perPeer(
                layer,
                "link",
                DrbdOptions.DEFAULT.link(),
                word -> DrbdOptions.Link.valueOf(word.toUpperCase(Locale.ROOT))),
            perPeer(
                layer,
                "on-congestion",
                DrbdOptions.DEFAULT.congestion(),
                word ->
                    DrbdOptions.Congestion.valueOf(
                        word.replace('-', '_').toUpperCase(Locale.ROOT))),
            perPeer(
                layer,
                "rate",
                DrbdOptions.DEFAULT.resyncRate(),
                word -> new DrbdOptions.Rate(Size.parse(word))),
            layer
                .word("resync-snapshot")
                .map(DrbdGrammar::resyncSnapshot)
                .orElse(DrbdOptions.DEFAULT.resyncSnapshot()),
            isShared(layer) ? DrbdOptions.Use.BOTH_NODES : DrbdOptions.Use.ONE_NODE,
            DrbdSettingsGrammar.settings(layer)),
        Optional.empty(),
        layer.value("metadata").map(FieldValues::over));
  }

  private static DrbdOptions.ResyncSnapshot resyncSnapshot(Value.Word word) {
    return isTrue(word.text())
        ? DrbdOptions.ResyncSnapshot.ALWAYS
        : DrbdOptions.ResyncSnapshot.NEVER;
  }

  /** Reads one value for all connections, or one for the connections of each named node. */
  private static <T extends Comparable<T>> PerPeer<T> perPeer(
      Value.Fields layer, String key, PerPeer<T> usual, Function<String, T> read) {
    return switch (layer.value(key).orElse(null)) {
      case Value.Word word -> PerPeer.all(read.apply(word.text()));
      case Value.Fields byNode -> {
        Map<NodeName, T> toward = new LinkedHashMap<>();
        for (String node : byNode.byKey().keySet()) {
          toward.put(new NodeName(node), read.apply(text(byNode, node)));
        }
        yield new PerPeer<>(usual.usual(), toward);
      }
      case Value.Words _, Value.Several _ ->
          throw new IllegalStateException("This is a bug in Cairn: " + key);
      case null -> usual;
    };
  }

  static Optional<Duration> maxLag(Value.Fields layer) {
    return layer.word(MAX_LAG).flatMap(word -> Readiness.parseTimeout(word.text()));
  }

  /** Whether the resource is dual-primary. */
  public static boolean isShared(Value.Fields layer) {
    return layer.word(DrbdGrammar.PRIMARIES).filter(word -> word.text().equals("2")).isPresent();
  }
}
