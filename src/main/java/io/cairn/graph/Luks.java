package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.List;
import java.util.Optional;

/** An encrypted block device (LUKS2). Its nodes share one key, which each seals by itself. */
public record Luks(LayerName name, Below over, List<NodeName> declaredNodes, Unlock unlock)
    implements Layer {
  /** The space before the data: the default of cryptsetup-luksFormat(8). */
  public static final Size HEADER = Size.mebibytes(16);

  public Luks {
    declaredNodes = List.copyOf(declaredNodes);
  }

  /** The way in which a node gets the key at boot. */
  public sealed interface Unlock {}

  /** The key is in a file on the system disk. */
  public record KeyFile() implements Unlock {}

  /** The key is sealed by the node's TPM. */
  public record Tpm() implements Unlock {}

  /** The key is sealed by a Tang server that Cairn sets up; on the witness, if no node is named. */
  public record TangOnNode(Optional<NodeName> node) implements Unlock {}

  /** The key is sealed by the administrator's Tang server. */
  public record TangAt(String url) implements Unlock {}

  @Override
  public String type() {
    return "luks";
  }

  /** The name of the device-mapper device. */
  public String mapping() {
    return "luks_" + name;
  }

  /** The node on which Cairn runs Tang for this layer. */
  public Optional<NodeName> keyServer(Cluster cluster) {
    return unlock instanceof TangOnNode(var node)
        ? node.or(cluster.policy()::witness)
        : Optional.empty();
  }

  /** The space for data on a device of that size. */
  public static Size usable(Size device) {
    return new Size(Math.max(0, device.bytes() - HEADER.bytes()));
  }

  /** The encrypted layers among those. */
  public static List<Luks> among(List<Layer> layers) {
    return layers.stream().filter(Luks.class::isInstance).map(Luks.class::cast).toList();
  }

  /** The layers for which that node runs Tang. */
  public static List<Luks> servedBy(NodeName node, Cluster cluster) {
    return among(cluster.bottomUp()).stream()
        .filter(layer -> layer.keyServer(cluster).equals(Optional.of(node)))
        .toList();
  }
}
