package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.ProvisionedNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A syntactically valid cluster file whose names are not yet resolved. Invalid entries are left
 * out.
 *
 * @param nodes the valid nodes, by name; likewise the networks and layers
 * @param nodeNames all node names, including those of invalid nodes; likewise for networks and
 *     layers
 */
public record Draft(
    Value.Fields file,
    SequencedMap<String, Value.Fields> nodes,
    SequencedMap<String, Value.Fields> networks,
    SequencedMap<String, Value.Fields> layers,
    Set<String> nodeNames,
    Set<String> networkNames,
    Set<String> layerNames) {

  public static Draft of(Value.Fields read, Map<NodeName, ProvisionedNode> made) {
    Draft draft = of(ImpliedFileSystem.in(of(DefaultsResolver.in(read, made))));
    return of(DefaultsResolver.onlyNetwork(draft));
  }

  /** The draft of the file as it is, without defaults. */
  static Draft of(Value.Fields file) {
    return new Draft(
        file,
        named(file, "nodes"),
        named(file, "networks"),
        named(file, "layers"),
        names(file, "nodes"),
        names(file, "networks"),
        names(file, "layers"));
  }

  /** Whether all names in that section are known, because its mapping was readable. */
  public boolean knows(String part) {
    return !file.broken().contains(part);
  }

  /** The layer of that name, which is in the draft. */
  public Value.Fields layer(String name) {
    return Optional.ofNullable(layers.get(name)).orElseThrow();
  }

  /** The network of that name, which is in the draft. */
  public Value.Fields network(String name) {
    return Optional.ofNullable(networks.get(name)).orElseThrow();
  }

  /** The subnet of that network, if it is valid. */
  public Optional<Subnet> subnet(String network) {
    return Optional.ofNullable(networks.get(network))
        .flatMap(fields -> fields.word("subnet"))
        .flatMap(word -> Subnet.parse(word.text()));
  }

  /** The network that contains the address. */
  public Optional<String> networkWith(IpAddress address) {
    return networks.keySet().stream()
        .filter(network -> subnet(network).filter(subnet -> subnet.contains(address)).isPresent())
        .findFirst();
  }

  /** The node's {@link #ownAddresses}, then those of an instance's other ports and of tunnels. */
  public List<IpAddress> addresses(String node) {
    Optional<Value.Fields> fields = Optional.ofNullable(nodes.get(node));
    List<IpAddress> own = fields.map(Draft::ownAddresses).orElse(List.of());
    Stream<IpAddress> ports =
        fields.stream().flatMap(instance -> InstanceDefaults.portAddresses(instance).stream());
    Stream<IpAddress> tunnels =
        DraftTunnel.all(this).stream().flatMap(tunnel -> tunnel.address(node).stream());
    return Stream.concat(
            own.stream(), Stream.concat(ports, tunnels).filter(other -> !own.contains(other)))
        .toList();
  }

  /** The node's replication address, then its SSH address. */
  public static List<IpAddress> ownAddresses(Value.Fields node) {
    Optional<IpAddress> own = node.word("address").flatMap(Draft::address);
    Optional<IpAddress> ssh =
        node.word("ssh").flatMap(word -> SshTarget.parse(word.text())).flatMap(SshTarget::address);
    return Stream.concat(own.stream(), ssh.stream()).toList();
  }

  /** An address, which may have the prefix length of its network. */
  public static Optional<IpAddress> address(Value.Word word) {
    return IpAddress.parse(word.text().replaceFirst("/.*", ""));
  }

  /** The definition of that layer's type. */
  public static LayerType type(Value.Fields layer) {
    return LayerGrammar.type(layer.word("type").orElseThrow().text());
  }

  /**
   * The mappings that may have a {@code network} and an {@code address}: the layer at each site,
   * and its NICs.
   */
  public static List<Value.Fields> withNics(Value.Fields layer) {
    return Stream.concat(new DraftAddress(layer).sites().stream(), layer.several("nics").stream())
        .toList();
  }

  /** Every entry of the layer's {@code over}, with its position. */
  public static List<Value.Word> over(Value.Fields layer) {
    return layer.value("over").map(Draft::words).orElse(List.of());
  }

  /** The entries of the layer's {@code over} for that node. */
  public static List<Value.Word> over(Value.Fields layer, String node) {
    return layer.value("over").map(value -> words(value, node)).orElse(List.of());
  }

  /** The external metadata device of a DRBD resource. In other types, the key is a size. */
  public static Optional<Value> metadataDevice(Value.Fields layer) {
    return layer
        .value("metadata")
        .filter(_ -> layer.word("type").filter(type -> type.text().equals("drbd")).isPresent());
  }

  /** The entries of {@code over}, and the metadata devices. */
  public static List<Value.Word> occupied(Value.Fields layer) {
    return Stream.concat(
            over(layer).stream(), metadataDevice(layer).stream().flatMap(it -> words(it).stream()))
        .toList();
  }

  /** The entries of {@code over}, and the metadata device, for that node. */
  public static List<Value.Word> occupied(Value.Fields layer, String node) {
    return Stream.concat(
            over(layer, node).stream(),
            metadataDevice(layer).stream().flatMap(it -> words(it, node).stream()))
        .toList();
  }

  /** Every single word of a value that may differ by node. */
  public static List<Value.Word> words(Value value) {
    return switch (value) {
      case Value.Word word -> List.of(word);
      case Value.Words words -> words.all();
      case Value.Several _ -> List.of();
      case Value.Fields byNode ->
          byNode.byKey().values().stream().flatMap(field -> words(field.value()).stream()).toList();
    };
  }

  /** The words of such a value that apply to that node. */
  public static List<Value.Word> words(Value value, String node) {
    return switch (value) {
      case Value.Word _, Value.Words _, Value.Several _ -> words(value);
      case Value.Fields byNode -> byNode.value(node).map(Draft::words).orElse(List.of());
    };
  }

  /** Whether the layer has {@code existing: true}. */
  public static boolean isExisting(Value.Fields layer) {
    return layer.word("existing").filter(word -> FieldValues.isTrue(word.text())).isPresent();
  }

  public static boolean isDisk(Value.Word over) {
    return over.text().startsWith("/");
  }

  private static Set<String> names(Value.Fields file, String part) {
    Set<String> names = new LinkedHashSet<>();
    file.fields(part).ifPresent(fields -> names.addAll(fields.byKey().keySet()));
    file.fields(part).ifPresent(fields -> names.addAll(fields.broken()));
    return names;
  }

  static SequencedMap<String, Value.Fields> named(Value.Fields file, String part) {
    SequencedMap<String, Value.Fields> named = new LinkedHashMap<>();
    file.fields(part)
        .ifPresent(
            all ->
                all.byKey()
                    .keySet()
                    .forEach(name -> named.put(name, all.fields(name).orElseThrow())));
    return named;
  }

  /** Whether the layer names nodes as its {@code clients}; those of an NFS export are addresses. */
  public static boolean hasClientNodes(Value.Fields layer) {
    return !layer.omits("clients") && type(layer).equals(GlusterGrammar.GLUSTER);
  }
}
