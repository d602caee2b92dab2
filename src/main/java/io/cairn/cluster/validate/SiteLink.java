package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.grammar.DraftTunnel;
import io.cairn.cluster.grammar.StackedResourceExpansion;
import io.cairn.cluster.grammar.StackedResourceSyntax;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The link to a third replica that is not in the pair's replication network. {@code
 * StackedResourceExpansion} applies the same rule to the graph.
 *
 * @param network that of the resource's floating IP: a tunnel, or one that the third node lacks
 */
record SiteLink(String network, boolean isTunnel, List<String> pair, String far) {
  /** Empty if all nodes of the resource must share one network. */
  static Optional<SiteLink> of(Draft draft, Value.Fields layer, List<String> nodes) {
    Optional<IpAddress> address = layer.word("address").flatMap(Draft::address);
    Optional<String> network = address.flatMap(draft::networkWith);
    if (nodes.size() != StackedResourceExpansion.NODES || network.isEmpty()) {
      return Optional.empty();
    }
    String far =
        StackedResourceSyntax.of(draft, layer)
            .map(StackedResourceSyntax::far)
            .orElse(nodes.getLast());
    Value.Fields fields = draft.network(network.get());
    boolean isTunnel = !fields.omits("wireguard");
    // the move of the address is announced to the router by ARP, which IPv6 lacks
    boolean isRouted = address.orElseThrow().isIpv4() && !new DraftNetwork(fields).isOn(far);
    List<String> pair = nodes.stream().filter(node -> !node.equals(far)).toList();
    return isTunnel || isRouted
        ? Optional.of(new SiteLink(network.get(), isTunnel, pair, far))
        : Optional.empty();
  }

  /** Reports the nodes that lack an address for this link. */
  void check(Draft draft, Value.Fields layer, Problems problems) {
    Subnet subnet = draft.subnet(network).orElseThrow();
    SourceSpan at = layer.spot("address");
    // TunnelChecks reports a node that has the tunnel, but no address in it
    Stream<String> outside =
        isTunnel
            ? Stream.concat(pair.stream(), Stream.of(far))
                .filter(node -> !new DraftNetwork(draft.network(network)).isOn(node))
            : pair.stream()
                .filter(node -> draft.addresses(node).stream().noneMatch(subnet::contains));
    outside.forEach(
        node ->
            problems.add(
                problems
                    .at(ProblemCode.NO_PEER_ADDRESS, at)
                    .saw(
                        node + " without an address in " + subnet,
                        "an address in '" + network + "', the network of the floating IP")));
    if (!isTunnel) {
      routed(draft, layer, problems);
    }
  }

  private void routed(Draft draft, Value.Fields layer, Problems problems) {
    Optional<IpAddress> own =
        Optional.ofNullable(draft.nodes().get(far))
            .flatMap(node -> node.word("address"))
            .flatMap(Draft::address);
    Optional<DraftTunnel> meant =
        Stream.concat(
                own.flatMap(draft::networkWith).stream(),
                layer.word("network").map(Value.Word::text).stream())
            .flatMap(name -> DraftTunnel.of(draft, name).stream())
            .findFirst();
    if (meant.isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.TUNNEL_BYPASSED, layer.spot("address"))
              .saw("a floating IP in '" + network + "'", "one in '" + meant.get().name() + "'")
              .because("A tunnel carries only the traffic between addresses of its own subnet."));
    } else if (own.filter(IpAddress::isIpv4).isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.NO_PEER_ADDRESS, layer.spot("address"))
              .saw("'%s' is not in '%s', and has no IPv4 'address'".formatted(far, network), "")
              .correct(
                  "give it the 'address' to which you route, or put the floating IP in a WireGuard network"));
    }
  }
}
