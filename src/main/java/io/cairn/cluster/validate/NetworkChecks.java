package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The checks that networks are valid and disjoint, and that each bridge belongs to one network. */
final class NetworkChecks {
  private final Draft draft;
  private final Problems problems;

  NetworkChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  void run() {
    Map<String, Subnet> earlier = new LinkedHashMap<>();
    draft
        .networks()
        .forEach(
            (name, network) -> {
              draft.subnet(name).ifPresent(subnet -> subnet(network, subnet, earlier));
              draft.subnet(name).ifPresent(subnet -> earlier.put(name, subnet));
              network.word("gateway").ifPresent(gateway -> gateway(name, gateway));
              network.word("mtu").ifPresent(mtu -> mtu(name, mtu));
            });
    bridges();
    new BondAndVlanChecks(draft, problems).run();
  }

  private void subnet(Value.Fields network, Subnet subnet, Map<String, Subnet> earlier) {
    SourceSpan spot = network.word("subnet").orElseThrow().at();
    Optional<String> unusable = HostAddressRules.never(subnet.address());
    if (unusable.isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.UNUSABLE_ADDRESS, spot)
              .saw(subnet + ", " + unusable.get(), "a network that the nodes share"));
      return;
    }
    if (!subnet.isNetwork()) {
      problems.add(
          problems
              .at(ProblemCode.HOST_BITS, spot)
              .saw("'" + subnet + "'", "the number of the network")
              .correct(HostAddressRules.network(subnet).toString()));
    }
    earlier.forEach(
        (other, with) -> {
          if (with.overlaps(subnet)) {
            problems.add(
                problems
                    .at(ProblemCode.OVERLAP, spot)
                    .saw(
                        subnet + " and " + with + " of '" + other + "'",
                        "networks that do not overlap")
                    .because("An address in the overlap would be ambiguous."));
          }
        });
  }

  private void gateway(String network, Value.Word gateway) {
    IpAddress address = Draft.address(gateway).orElseThrow();
    draft
        .subnet(network)
        // IPv6 routers are usually known by their link-local address (RFC 4861, 8)
        .filter(
            subnet ->
                subnet.address().isIpv4()
                    || address.isIpv4()
                    || !address.value().isLinkLocalAddress())
        .ifPresent(subnet -> new HostAddressRules(problems).in(subnet, address, network, gateway));
  }

  private void mtu(String name, Value.Word mtu) {
    draft.networks().keySet().stream()
        .filter(other -> !other.equals(name))
        .filter(
            other ->
                draft.nodeNames().stream()
                    .anyMatch(
                        node ->
                            nic(name, node).isPresent()
                                && nic(name, node).equals(nic(other, node))))
        .findFirst()
        .ifPresent(
            other ->
                problems.add(
                    problems
                        .at(ProblemCode.MTU_OF_SHARED_NIC, mtu.at())
                        .saw(
                            "'mtu' for '" + name + "', which shares a NIC with '" + other + "'", "")
                        .because(
                            "A NIC has one MTU, and Cairn configures each network in its own file.")
                        .correct(
                            "leave 'mtu' out, and set the MTU in the node's own configuration")));
  }

  private Optional<String> nic(String network, String node) {
    return new DraftNetwork(draft.network(network)).link(node);
  }

  /** Interface names are local to a node, so networks without a common node may share them. */
  private void bridges() {
    List<String> earlier = new ArrayList<>();
    draft
        .networks()
        .forEach(
            (name, network) -> {
              network
                  .word("bridge")
                  .ifPresent(bridge -> bridge(new DraftNetwork(network), bridge, earlier));
              earlier.add(name);
            });
  }

  private void bridge(DraftNetwork network, Value.Word bridge, List<String> earlier) {
    List<String> nodes = draft.nodeNames().stream().filter(network::isOn).toList();
    Predicate<Value.Word> isSame = word -> word.text().equals(bridge.text());
    for (String name : draft.networks().sequencedKeySet().reversed()) {
      DraftNetwork other = new DraftNetwork(draft.network(name));
      if (nodes.stream().flatMap(node -> other.nic(node).stream()).anyMatch(isSame)
          || nodes.stream()
              .flatMap(node -> other.link(node).stream())
              .anyMatch(bridge.text()::equals)) {
        taken(bridge, "the interface of '" + name + "'");
        return;
      }
    }
    earlier.stream()
        .filter(name -> draft.network(name).word("bridge").filter(isSame).isPresent())
        .filter(name -> nodes.stream().anyMatch(new DraftNetwork(draft.network(name))::isOn))
        .findFirst()
        .ifPresent(name -> taken(bridge, "the bridge of '" + name + "'"));
  }

  private void taken(Value.Word bridge, String by) {
    problems.add(
        problems
            .at(ProblemCode.BRIDGE_NAME, bridge.at())
            .saw("'" + bridge.text() + "', which is " + by, "an unused name, as in br0"));
  }

  /** The networks that no node, resource or container uses. */
  static List<String> unused(Draft draft) {
    return draft.networks().keySet().stream().filter(name -> !isUsed(draft, name)).toList();
  }

  private static boolean isUsed(Draft draft, String network) {
    boolean named =
        draft.layers().values().stream()
            .flatMap(layer -> Draft.withNics(layer).stream())
            .flatMap(nic -> nic.word("network").stream())
            .anyMatch(word -> word.text().equals(network));
    return named
        || draft.nodes().keySet().stream()
            .flatMap(node -> draft.addresses(node).stream())
            .anyMatch(address -> draft.subnet(network).orElseThrow().contains(address));
  }
}
