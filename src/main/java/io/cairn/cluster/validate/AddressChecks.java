package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftTunnel;
import io.cairn.cluster.grammar.InstanceDefaults;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The checks that every host address is in a declared network, and unique. */
final class AddressChecks {
  private final Draft draft;
  private final Problems problems;
  private final Map<String, Owner> owners = new HashMap<>();

  AddressChecks(Draft draft, Problems problems) {
    this.draft = draft;
    this.problems = problems;
  }

  private record Owner(String name, SourceSpan spot) {}

  void run() {
    draft.nodes().forEach(this::node);
    draft
        .layers()
        .forEach(
            (name, layer) ->
                Draft.withNics(layer)
                    .forEach(nic -> nic.word("address").ifPresent(w -> layer(name, layer, w))));
    draft.networks().forEach((_, network) -> network.word("gateway").ifPresent(this::gateway));
  }

  private void node(String name, Value.Fields node) {
    node.word("ssh").ifPresent(word -> ssh(name, word));
    node.word("address").ifPresent(word -> own(name, node, word));
    DraftTunnel.all(draft).stream()
        .flatMap(tunnel -> tunnel.entry("address", name).stream())
        .forEach(
            word ->
                claim(
                    Draft.address(word).orElseThrow().toString(),
                    new Owner("node '" + name + "'", word.at())));
  }

  /** The provider creates its primary network even if {@code networks} does not declare it. */
  private static boolean isOfPrimaryPort(Value.Fields node, IpAddress address) {
    return InstanceDefaults.portAddresses(node).indexOf(address) == 0;
  }

  /** A target with a port may be one of several nodes behind one address. */
  private void ssh(String name, Value.Word word) {
    SshTarget target = SshTarget.parse(word.text()).orElseThrow();
    Optional<IpAddress> address = target.address().filter(_ -> target.port().isEmpty());
    claim(
        address
            .map(IpAddress::toString)
            .orElse(target.host() + target.port().map(p -> ":" + p).orElse("")),
        new Owner("node '" + name + "'", word.at()));
  }

  private void own(String name, Value.Fields node, Value.Word word) {
    IpAddress address = Draft.address(word).orElseThrow();
    Optional<String> never = HostAddressRules.never(address);
    if (never.isPresent()) {
      new HostAddressRules(problems).unusable(never.get(), word);
      return;
    }
    Optional<String> network = draft.networkWith(address);
    if (network.isPresent()) {
      new HostAddressRules(problems)
          .in(draft.subnet(network.get()).orElseThrow(), address, network.get(), word);
    } else if (everyNetworkIsKnown()
        && !draft.networks().isEmpty()
        && !isOfPrimaryPort(node, address)) {
      problems.add(
          problems
              .at(ProblemCode.NO_NETWORK, word.at())
              .saw("'" + address + "'", "an address in one of the networks: " + shownNetworks()));
    }
    claim(address.toString(), new Owner("node '" + name + "'", word.at()));
  }

  private boolean everyNetworkIsKnown() {
    return draft.knows("networks")
        && draft.networkNames().stream().allMatch(name -> draft.subnet(name).isPresent());
  }

  private String shownNetworks() {
    return draft.networks().keySet().stream()
        .map(name -> name + " (" + draft.subnet(name).orElseThrow() + ")")
        .collect(Collectors.joining(", "));
  }

  private void layer(String name, Value.Fields layer, Value.Word word) {
    String kind =
        switch (Draft.type(layer).offers()) {
          case REPLICA -> "resource";
          case ADDRESS -> "layer";
          case MACHINE -> "VM";
          default -> "container";
        };
    claim(
        Draft.address(word).orElseThrow().toString(),
        new Owner(kind + " '" + name + "'", word.at()));
  }

  private void gateway(Value.Word word) {
    String address = Draft.address(word).orElseThrow().toString();
    Owner owner = owners.get(address);
    if (owner != null && owner.name().startsWith("node")) {
      problems.add(
          problems
              .at(ProblemCode.ADDRESS_TWICE, word.at())
              .saw(
                  address + " is also " + owner.name() + " (line " + owner.spot().line() + ")",
                  "a gateway that is not a node")
              .because("The node would be its own gateway."));
    }
  }

  private void claim(String address, Owner owner) {
    Owner other = owners.putIfAbsent(address, owner);
    if (other != null && !other.name().equals(owner.name())) {
      problems.add(
          problems
              .at(ProblemCode.ADDRESS_TWICE, owner.spot())
              .saw(
                  address + " is also " + other.name() + " (line " + other.spot().line() + ")",
                  "a unique address"));
    }
  }
}
