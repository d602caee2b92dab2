package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.cluster.yaml.Value.Field;
import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.graph.InstanceSpec;
import io.cairn.graph.NodeName;
import io.cairn.graph.ProvisionedNode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The defaults for nodes that a provider creates: SSH targets and disk paths. Until the instances
 * exist, they get addresses in file order, as lab VMs do.
 */
public final class InstanceDefaults {
  /** Clouds reserve the first few addresses for the gateway and DHCP. */
  private static final int FIRST_HOST = 11;

  /** No key of the file: a copy of a node's own {@code address}, which tells it from a default. */
  static final String DECLARED_ADDRESS = "declared address";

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
      String subnet =
          file.fields("networks").stream()
              .flatMap(networks -> networks.byKey().keySet().stream().map(networks::fields))
              .flatMap(Optional::stream)
              .flatMap(network -> network.word("subnet").stream())
              .map(Word::text)
              .findFirst()
              .orElse(DefaultsResolver.CLOUD_SUBNET);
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
    int host = FIRST_HOST;
    for (Map.Entry<String, Field> entry : nodes.get().byKey().entrySet()) {
      Fields node = (Fields) entry.getValue().value();
      if (node.omits("ssh") && isMade(node) && NodeName.isValid(entry.getKey())) {
        IpAddress next = address(within, host++);
        Optional<ProvisionedNode> known =
            Optional.ofNullable(made.get(new NodeName(entry.getKey())));
        String login = known.map(ProvisionedNode::login).orElse(user + "@" + next);
        String address = known.map(ProvisionedNode::address).orElse(next).toString();
        node = DefaultsResolver.with(node, "ssh", new Word(node.at(), login));
        node =
            node.omits("address")
                ? DefaultsResolver.with(node, "address", new Word(node.at(), address))
                : node;
        Optional<Value> declared = ((Fields) entry.getValue().value()).value("address");
        if (declared.isPresent()) {
          node = DefaultsResolver.with(node, DECLARED_ADDRESS, declared.get());
        }
      }
      changed.put(entry.getKey(), new Field(entry.getValue().key(), node));
    }
    Fields all =
        DefaultsResolver.with(
            whole, "nodes", new Fields(nodes.get().at(), changed, nodes.get().broken()));
    return made.isEmpty() ? all : new DefaultsResolver(all).each("layers", this::onItsDisks);
  }

  private static IpAddress address(Subnet within, int host) {
    byte[] bytes = within.whole().address().value().getAddress();
    byte[] sum = new BigInteger(1, bytes).add(BigInteger.valueOf(host)).toByteArray();
    for (int i = 1; i <= Math.min(sum.length, bytes.length); i++) {
      bytes[bytes.length - i] = sum[sum.length - i];
    }
    try {
      return new IpAddress(InetAddress.getByAddress(bytes));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("a valid address is no longer valid", e);
    }
  }

  /** Replaces a declared disk with its actual path on each node. */
  private Fields onItsDisks(Fields layer) {
    return layer
        .value("over")
        .map(over -> over instanceof Fields byNode ? byNode(byNode) : forAll(over))
        .map(over -> DefaultsResolver.with(layer, "over", over))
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
