package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.Value.Field;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.InstanceNic;
import io.cairn.graph.node.InstanceSpec;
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
 * The defaults for nodes that a provider creates: SSH targets and disk paths. Until the instances
 * exist, they get addresses in file order, as lab VMs do.
 */
public final class InstanceDefaults {
  /** No key of the file: a copy of a node's own {@code address}, which tells it from a default. */
  private static final String DECLARED_ADDRESS = "declared address";

  /** No key of the file either: the addresses of an instance's ports, the primary one first. */
  private static final String PORT_ADDRESSES = "port addresses";

  private final Fields file;
  private final Map<NodeName, ProvisionedNode> made;

  InstanceDefaults(Fields file, Map<NodeName, ProvisionedNode> made) {
    this.file = file;
    this.made = made;
  }

  /** Whether the provider creates that node. */
  public static boolean isMade(Fields node) {
    return !node.omits("disks") || !node.omits("flavor");
  }

  /** An instance's {@code address}, if it is in the file. */
  public static Optional<IpAddress> declaredAddress(Fields node) {
    return node.word(DECLARED_ADDRESS).flatMap(Draft::address);
  }

  /** Whether the node's {@code ssh} is in the file, and no default. */
  public static boolean declaresSsh(Fields node) {
    return node.word("ssh").filter(ssh -> !ssh.at().equals(node.at())).isPresent();
  }

  /** The addresses of an instance's ports, the primary one first; none for an existing server. */
  public static List<IpAddress> portAddresses(Fields node) {
    return FieldValues.texts(node, PORT_ADDRESSES).stream()
        .flatMap(text -> IpAddress.parse(text).stream())
        .toList();
  }

  Fields declared() {
    Optional<Fields> cloud =
        file.fields("provider").flatMap(provider -> provider.fields("openstack"));
    if (cloud.isEmpty()) {
      return file;
    }
    Fields whole = withDefaults(cloud.get());
    Optional<Subnet> subnet = whole.word("subnet").flatMap(word -> Subnet.parse(word.text()));
    Fields provider = file.fields("provider").orElseThrow();
    Fields withCloud =
        DefaultsResolver.with(
            file, "provider", DefaultsResolver.with(provider, "openstack", whole));
    return subnet
        .map(within -> withNodes(withCloud, within, whole.word("user").orElseThrow().text()))
        .orElse(withCloud);
  }

  private Fields withDefaults(Fields cloud) {
    Fields all = cloud;
    if (cloud.omits("user")) {
      all = DefaultsResolver.with(all, "user", new Word(cloud.at(), DefaultsResolver.CLOUD_USER));
    }
    if (cloud.omits("subnet")) {
      String subnet = new InstanceNetworks(file).defaultSubnet();
      all = DefaultsResolver.with(all, "subnet", new Word(cloud.at(), subnet));
    }
    return all;
  }

  private Fields withNodes(Fields whole, Subnet within, String user) {
    Optional<Fields> nodes = whole.fields("nodes");
    if (nodes.isEmpty()) {
      return whole;
    }
    SequencedMap<String, Field> changed = new LinkedHashMap<>();
    InstanceNetworks networks = new InstanceNetworks(whole);
    PlaceholderAddresses placeholders = new PlaceholderAddresses(networks.declaredAddresses());
    List<String> secondary = networks.secondary();
    for (Map.Entry<String, Field> entry : nodes.get().byKey().entrySet()) {
      Fields node = (Fields) entry.getValue().value();
      String name = entry.getKey();
      if (isMade(node) && NodeName.isValid(name)) {
        List<Subnet> subnets =
            secondary.stream()
                .filter(network -> networks.network(network).isOn(name))
                .flatMap(network -> networks.subnet(network).stream())
                .toList();
        Optional<ProvisionedNode> known = Optional.ofNullable(made.get(new NodeName(name)));
        List<IpAddress> ports =
            known.isPresent()
                ? addresses(known.get(), subnets)
                : placeholders.of(
                    node.word("address").flatMap(Draft::address).stream().toList(),
                    within,
                    subnets);
        String login = known.map(ProvisionedNode::login).orElse(user + "@" + ports.getFirst());
        node = instance(node, login, ports);
      }
      changed.put(entry.getKey(), new Field(entry.getValue().key(), node));
    }
    Fields all =
        DefaultsResolver.with(
            whole, "nodes", new Fields(nodes.get().at(), changed, nodes.get().broken()));
    return made.isEmpty() ? all : new DefaultsResolver(all).each("layers", this::onItsDisks);
  }

  /** A network whose port is not attached yet gets no placeholder: the node would be given it. */
  private static List<IpAddress> addresses(ProvisionedNode instance, List<Subnet> secondary) {
    Stream<IpAddress> declared =
        instance.nics().stream()
            .map(InstanceNic::address)
            .filter(address -> secondary.stream().anyMatch(subnet -> subnet.contains(address)));
    return Stream.concat(Stream.of(instance.address()), declared).toList();
  }

  private static Fields instance(Fields declared, String login, List<IpAddress> ports) {
    List<Word> words = ports.stream().map(ip -> new Word(declared.at(), ip.toString())).toList();
    Fields node =
        DefaultsResolver.with(declared, PORT_ADDRESSES, new Value.Words(declared.at(), words));
    if (declared.value("address").isPresent()) {
      node = DefaultsResolver.with(node, DECLARED_ADDRESS, declared.value("address").get());
    }
    if (!declared.omits("ssh")) {
      return node;
    }
    node = DefaultsResolver.with(node, "ssh", new Word(node.at(), login));
    return node.omits("address") ? DefaultsResolver.with(node, "address", words.getFirst()) : node;
  }

  /** Replaces a declared disk with its actual path on each node. */
  private Fields onItsDisks(Fields layer) {
    return onItsDisks(onItsDisks(layer, "over"), "metadata");
  }

  private Fields onItsDisks(Fields layer, String key) {
    return layer
        .value(key)
        .map(over -> over instanceof Fields byNode ? byNode(byNode) : forAll(over))
        .map(over -> DefaultsResolver.with(layer, key, over))
        .orElse(layer);
  }

  private Value byNode(Fields byNode) {
    SequencedMap<String, Field> changed = new LinkedHashMap<>();
    byNode
        .byKey()
        .forEach(
            (node, field) ->
                changed.put(
                    node,
                    new Field(
                        field.key(),
                        NodeName.isValid(node)
                            ? on(new NodeName(node), field.value())
                            : field.value())));
    return new Fields(byNode.at(), changed, byNode.broken());
  }

  private Value forAll(Value over) {
    Set<NodeName> concerned = new LinkedHashSet<>();
    made.keySet().stream().filter(node -> !on(node, over).equals(over)).forEach(concerned::add);
    if (concerned.isEmpty()) {
      return over;
    }
    SequencedMap<String, Field> byNode = new LinkedHashMap<>();
    file.fields("nodes").orElseThrow().byKey().keySet().stream()
        .filter(NodeName::isValid)
        .map(NodeName::new)
        .filter(concerned::contains)
        .forEach(node -> byNode.put(node.text(), new Field(over.at(), on(node, over))));
    return new Fields(over.at(), byNode, Set.of());
  }

  private Value on(NodeName node, Value over) {
    return switch (over) {
      case Word word -> on(node, word);
      case Value.Words(var at, var all) ->
          new Value.Words(at, all.stream().map(word -> on(node, word)).toList());
      case Fields _, Value.Several _ -> over;
    };
  }

  private Word on(NodeName node, Word word) {
    return Optional.ofNullable(made.get(node)).stream()
        .flatMap(known -> known.disks().entrySet().stream())
        .filter(disk -> InstanceSpec.path(disk.getKey()).equals(word.text()))
        .map(disk -> new Word(word.at(), disk.getValue().text()))
        .findFirst()
        .orElse(word);
  }
}
