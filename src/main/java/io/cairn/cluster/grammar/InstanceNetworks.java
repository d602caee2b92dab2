package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value.Fields;
import io.cairn.cluster.yaml.Value.Word;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles of the declared networks in a cloud. The instances boot in the primary network, which
 * has the provider's {@code subnet}. Every other network of an instance is a secondary one, unless
 * it has an {@link #obstacle}.
 */
public record InstanceNetworks(Fields file) {
  /** The keys of the provider; empty if the file has none. */
  public Optional<Fields> cloud() {
    return file.fields("provider").flatMap(provider -> provider.fields("openstack"));
  }

  /** The names of the nodes that the provider creates. */
  public List<String> instances() {
    return entries("nodes").entrySet().stream()
        .filter(node -> cloud().isPresent() && InstanceDefaults.isMade(node.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The subnet of the first network that all instances have. */
  String defaultSubnet() {
    return entries("networks").values().stream()
        .filter(network -> instances().stream().allMatch(new DraftNetwork(network)::isOn))
        .flatMap(network -> network.word("subnet").stream())
        .map(Word::text)
        .findFirst()
        .orElse(DefaultsResolver.CLOUD_SUBNET);
  }

  /** The networks of instances, except the primary one, in file order. */
  public List<String> others() {
    return entries("networks").keySet().stream()
        .filter(name -> subnet(name).isPresent() && !isPrimary(name))
        .filter(name -> instances().stream().anyMatch(network(name)::isOn))
        .toList();
  }

  /** Those of {@link #others} that the cloud creates. */
  public List<String> secondary() {
    return others().stream().filter(name -> obstacle(name).isEmpty()).toList();
  }

  /** Why one of {@link #others} cannot be a network of the cloud. */
  public Optional<String> obstacle(String name) {
    return Stream.of("vlan", "bond")
        .filter(key -> !network(name).fields().omits(key))
        .findFirst()
        .map(key -> "has a '" + key + "'")
        .or(() -> serverIn(name).map(node -> "has the existing server '" + node + "'"))
        .or(() -> ownerOfNic(name).map(other -> "shares a NIC with '" + other + "'"));
  }

  /** A port in a new network with that subnet would hide the route to such a server. */
  private Optional<String> serverIn(String name) {
    Subnet subnet = subnet(name).orElseThrow();
    return entries("nodes").entrySet().stream()
        .filter(node -> !InstanceDefaults.isMade(node.getValue()))
        .filter(node -> Draft.ownAddresses(node.getValue()).stream().anyMatch(subnet::contains))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The primary or an earlier network with the same NIC on an instance. */
  private Optional<String> ownerOfNic(String name) {
    Set<String> all = entries("networks").keySet();
    return Stream.concat(
            all.stream().filter(this::isPrimary),
            all.stream().takeWhile(other -> !other.equals(name)))
        .filter(
            other ->
                instances().stream()
                    .anyMatch(node -> network(name).sharesNic(network(other), node)))
        .findFirst();
  }

  /** The subnet of the primary network; empty if it is invalid. */
  public Optional<Subnet> primary() {
    return cloud().flatMap(InstanceNetworks::subnet);
  }

  private boolean isPrimary(String name) {
    return primary().flatMap(own -> subnet(name).filter(own::overlaps)).isPresent();
  }

  Optional<Subnet> subnet(String name) {
    return subnet(network(name).fields());
  }

  private static Optional<Subnet> subnet(Fields fields) {
    return fields.word("subnet").flatMap(word -> Subnet.parse(word.text()));
  }

  /** The declared network of that name. */
  public DraftNetwork network(String name) {
    return new DraftNetwork(file.fields("networks").flatMap(all -> all.fields(name)).orElseThrow());
  }

  /** The addresses that the file gives to nodes, layers and gateways. */
  Set<IpAddress> declaredAddresses() {
    return Stream.of("nodes", "networks", "layers")
        .flatMap(part -> entries(part).values().stream())
        .flatMap(entry -> Draft.withNics(entry).stream())
        .flatMap(entry -> entry.word("address").or(() -> entry.word("gateway")).stream())
        .flatMap(word -> Draft.address(word).stream())
        .collect(Collectors.toSet());
  }

  private SequencedMap<String, Fields> entries(String part) {
    return Draft.named(file, part);
  }
}
