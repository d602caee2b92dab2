package io.cairn.cluster.grammar;

import io.cairn.cluster.yaml.Value;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import io.cairn.graph.node.Tunnel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A WireGuard network of a draft.
 *
 * @param fields its {@code wireguard} mapping
 */
public record DraftTunnel(Draft draft, String name, Value.Fields fields) {
  /** Empty unless that network has a readable {@code wireguard}. */
  public static Optional<DraftTunnel> of(Draft draft, String name) {
    return Optional.ofNullable(draft.networks().get(name))
        .flatMap(network -> network.fields("wireguard"))
        .map(fields -> new DraftTunnel(draft, name, fields));
  }

  /** In the order of the file. */
  public static List<DraftTunnel> all(Draft draft) {
    return draft.networks().keySet().stream().flatMap(name -> of(draft, name).stream()).toList();
  }

  /** The nodes that have the network. */
  public List<String> nodes() {
    return draft.nodes().keySet().stream()
        .filter(new DraftNetwork(draft.network(name))::isOn)
        .toList();
  }

  /** The node's entry in {@code address} or {@code endpoint}. */
  public Optional<Value.Word> entry(String key, String node) {
    return fields.fields(key).flatMap(byNode -> byNode.word(node));
  }

  /** The node's address inside the tunnel. */
  public Optional<IpAddress> address(String node) {
    return entry("address", node).flatMap(Draft::address).or(() -> ownAddress(node));
  }

  /** The node's own {@code address}, if it is in the subnet. */
  public Optional<IpAddress> ownAddress(String node) {
    return ofNode(node, "address").flatMap(Draft::address).filter(this::contains);
  }

  /** The node's address outside the tunnel. */
  public Optional<IpAddress> endpoint(String node) {
    return entry("endpoint", node).flatMap(Draft::address).or(() -> sshAddress(node));
  }

  /** Empty for a host name. */
  public Optional<IpAddress> sshAddress(String node) {
    return ofNode(node, "ssh")
        .flatMap(word -> SshTarget.parse(word.text()))
        .flatMap(SshTarget::address);
  }

  /** Whether the address is in the network's subnet. */
  public boolean contains(IpAddress address) {
    return draft.subnet(name).filter(subnet -> subnet.contains(address)).isPresent();
  }

  private Optional<Value.Word> ofNode(String node, String key) {
    return Optional.ofNullable(draft.nodes().get(node)).flatMap(said -> said.word(key));
  }

  /** Requires a draft without errors. */
  Tunnel build() {
    return new Tunnel(
        Integer.parseInt(fields.word("port").orElseThrow().text()),
        nodes().stream()
            .collect(
                Collectors.toMap(
                    NodeName::new,
                    node ->
                        new Tunnel.End(
                            address(node).orElseThrow(), endpoint(node).orElseThrow()))));
  }
}
