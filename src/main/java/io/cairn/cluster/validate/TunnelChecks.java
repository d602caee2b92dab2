package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftNetwork;
import io.cairn.cluster.grammar.DraftTunnel;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.SourceSpan;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import io.cairn.graph.net.IpAddress;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of one WireGuard network. */
record TunnelChecks(Draft draft, DraftTunnel tunnel, Problems problems) {
  void run() {
    unsupported();
    draft.networks().keySet().stream()
        .filter(other -> !other.equals(tunnel.name()))
        .forEach(this::shared);
    if (isReadable()) {
      tunnel.nodes().forEach(this::address);
      tunnel.nodes().forEach(this::endpoint);
    }
  }

  private Value.Fields network() {
    return draft.network(tunnel.name());
  }

  /** An invalid value is reported as such, not as a missing one. */
  private boolean isReadable() {
    return Stream.of(
            Stream.of(network(), tunnel.fields()),
            tunnel.fields().fields("address").stream(),
            tunnel.fields().fields("endpoint").stream(),
            draft.nodes().values().stream())
        .flatMap(each -> each)
        .allMatch(fields -> fields.broken().isEmpty());
  }

  private void unsupported() {
    Stream.of("bond", "vlan", "bridge", "gateway", "ping")
        .filter(key -> !network().omits(key))
        .forEach(key -> refuse(network().spot(key), "'" + key + "'", "leave '" + key + "' out"));
    if (draft.subnet(tunnel.name()).filter(subnet -> !subnet.address().isIpv4()).isPresent()) {
      refuse(
          network().spot("subnet"),
          "an IPv6 subnet",
          "use a private IPv4 subnet; the endpoints may be IPv6");
    }
    if (!draft.file().omits("provider")) {
      refuse(network().spot("wireguard"), "a 'provider'", "use a network of the cloud");
    }
    draft.layers().values().stream()
        .filter(layer -> Draft.type(layer).offers() != ProvidedKind.REPLICA)
        .flatMap(layer -> Draft.withNics(layer).stream())
        .flatMap(nic -> nic.value("network").stream())
        .flatMap(value -> Draft.words(value).stream())
        .filter(word -> word.text().equals(tunnel.name()))
        .forEach(word -> refuse(word.at(), "a layer other than DRBD", "name another network"));
  }

  private void refuse(SourceSpan at, String what, String fix) {
    problems.add(
        problems
            .at(ProblemCode.TUNNEL_UNSUPPORTED, at)
            .saw(what + " with the tunnel '" + tunnel.name() + "'", "")
            .correct(fix));
  }

  private void shared(String name) {
    DraftNetwork other = new DraftNetwork(draft.network(name));
    if (tunnel.nodes().stream()
        .anyMatch(node -> new DraftNetwork(network()).sharesNic(other, node))) {
      problems.add(
          problems
              .at(ProblemCode.TUNNEL_SHARES, network().spot("interface"))
              .saw("the interface of '" + name + "'", "an unused name, as in wan0")
              .because("Cairn creates the interface of a tunnel."));
    }
    if (port(tunnel).isPresent()
        && DraftTunnel.of(draft, name).flatMap(TunnelChecks::port).equals(port(tunnel))
        && tunnel.nodes().stream().anyMatch(other::isOn)) {
      problems.add(
          problems
              .at(ProblemCode.TUNNEL_SHARES, tunnel.fields().spot("port"))
              .saw("the port of '" + name + "'", "a port for each tunnel"));
    }
  }

  private static Optional<String> port(DraftTunnel of) {
    return of.fields().word("port").map(Value.Word::text);
  }

  private void address(String node) {
    Optional<IpAddress> address = tunnel.address(node);
    if (address.isEmpty()) {
      problems.add(
          problems
              .at(ProblemCode.TUNNEL_ADDRESS, tunnel.fields().spot("address"))
              .saw("'%s' has no address in '%s'".formatted(node, tunnel.name()), "")
              .correct(
                  "add it to 'address' of 'wireguard', or list the other nodes in 'nodes' of the network"));
    } else if (tunnel.ownAddress(node).filter(own -> !own.equals(address.get())).isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.TUNNEL_ADDRESS, tunnel.fields().spot("address"))
              .saw("'%s' has two addresses in '%s'".formatted(node, tunnel.name()), "")
              .correct("leave it out here; its own 'address' is in the subnet"));
    } else {
      tunnel
          .entry("address", node)
          .ifPresent(
              word ->
                  new HostAddressRules(problems)
                      .in(
                          draft.subnet(tunnel.name()).orElseThrow(),
                          address.get(),
                          tunnel.name(),
                          word));
    }
  }

  private void endpoint(String node) {
    if (tunnel.sshAddress(node).filter(tunnel::contains).isPresent()) {
      refuse(
          network().spot("subnet"),
          "SSH to '" + node + "'",
          "use a subnet that contains no SSH address");
      return;
    }
    Optional<IpAddress> endpoint = tunnel.endpoint(node);
    Optional<String> flaw =
        endpoint.isEmpty()
            ? Optional.of("unknown, because its 'ssh' is a host name")
            : flaw(node, endpoint.get());
    flaw.ifPresent(
        what ->
            problems.add(
                problems
                    .at(
                        ProblemCode.TUNNEL_ENDPOINT,
                        tunnel
                            .entry("endpoint", node)
                            .map(Value.Word::at)
                            .orElse(tunnel.fields().at()))
                    .saw(
                        "the endpoint of '%s' is %s".formatted(node, what),
                        "an IP address of its own that the other nodes can reach")
                    .correct("in 'wireguard', write\nendpoint: { " + node + ": ADDRESS }")));
  }

  private Optional<String> flaw(String node, IpAddress endpoint) {
    if (DraftTunnel.all(draft).stream().anyMatch(any -> any.contains(endpoint))) {
      return Optional.of("inside a tunnel");
    }
    return HostAddressRules.never(endpoint)
        .or(
            () ->
                tunnel.nodes().stream()
                    .takeWhile(other -> !other.equals(node))
                    .filter(other -> tunnel.endpoint(other).equals(Optional.of(endpoint)))
                    .findFirst()
                    .map(other -> "also that of '" + other + "'"));
  }
}
