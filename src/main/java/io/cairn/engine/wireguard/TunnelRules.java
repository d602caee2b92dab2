package io.cairn.engine.wireguard;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The findings about one tunnel on one node, and its state. */
record TunnelRules(TunnelConfig config, Context context) {
  private Location location() {
    return Location.on(config.node(), config.network().name());
  }

  /** The reason why Cairn leaves the tunnel alone. */
  Optional<Finding> refusal() {
    Optional<TunnelFacts> seen = TunnelFacts.of(config, context);
    if (seen.isEmpty()) {
      return Optional.of(unreadable());
    }
    return seen.get()
        .builtWith()
        .filter(built -> !built.equals(config.withPrefix().toString()))
        .map(this::otherAddress)
        .or(() -> seen.filter(TunnelFacts::isForeign).map(_ -> taken()));
  }

  NodeState state() {
    return TunnelFacts.of(config, context)
        .map(this::observed)
        .orElseGet(() -> troubled(Health.UNKNOWN, unreadable()));
  }

  private NodeState observed(TunnelFacts seen) {
    Optional<Finding> refusal = refusal();
    if (refusal.isPresent()) {
      return troubled(Health.DEGRADED, refusal.get());
    }
    if (seen.builtWith().isEmpty()) {
      return described(Health.ABSENT, "not set up", List.of());
    }
    Optional<String> drift =
        seen.drift()
            .or(() -> seen.isConfirmed() ? Optional.empty() : Optional.of("not as declared"));
    if (drift.isPresent()) {
      return troubled(seen.isUp() ? Health.DEGRADED : Health.FAILED, down(drift.get()));
    }
    return seen.silent().isEmpty()
        ? described(Health.OK, config.shown(), List.of())
        : troubled(Health.DEGRADED, silent(seen.silent()));
  }

  private NodeState troubled(Health health, Finding finding) {
    return described(health, finding.seen(), List.of(finding));
  }

  private NodeState described(Health health, String detail, List<Finding> findings) {
    return new NodeState(
        config.node(), NodeState.aspectOf(config.network().name()), health, detail, findings);
  }

  private Finding down(String why) {
    return Finding.warning(Code.WG_DOWN)
        .at(location())
        .saw(why, config.shown())
        .because(
            "Nothing is replicated over a tunnel that is down.",
            "Bring it up as declared:\n  cairn apply");
  }

  private Finding silent(List<TunnelConfig> peers) {
    String names =
        peers.stream()
            .map(peer -> peer.node() + " (" + peer.endpoint() + ")")
            .collect(Collectors.joining(", "));
    return Finding.warning(Code.WG_PEER_SILENT)
        .at(location())
        .saw("no reply from " + names, "a reply to a ping through the tunnel")
        .because(
            "Nothing is replicated to that node over the tunnel. It reconnects automatically.",
            "Check that the node is up, and that UDP reaches its endpoint. A replaced node needs 'cairn apply'. For the last handshakes, on the node:\n  ip netns exec "
                + config.paths().namespace()
                + " wg show\nAfter a change by hand:\n  systemctl restart "
                + config.paths().unit());
  }

  private Finding taken() {
    return Finding.error(Code.WG_INTERFACE_TAKEN)
        .at(location())
        .saw(config.device() + " exists, and is not this tunnel", "an unused name")
        .because(
            "Cairn creates the interface of a WireGuard network, and takes over no other.",
            "Choose another 'interface'. To use a tunnel of your own, leave 'wireguard' out.");
  }

  private Finding otherAddress(String built) {
    return Finding.error(Code.WG_ADDRESS_CHANGED)
        .at(location())
        .saw(config.device() + " was set up with " + built, config.withPrefix().toString())
        .because(
            "DRBD and Corosync would lose the address that they use.",
            "Declare the former address. To renumber, add a second WireGuard network, move the resources to it, and remove the first.");
  }

  private Finding unreadable() {
    return Finding.error(Code.WG_UNREADABLE)
        .at(location())
        .saw("no answer about " + config.device(), "the output of ip and wg")
        .because(
            "Cairn does not change a tunnel whose state is unknown.",
            "Check that this command ends on the node:\n  ip link show");
  }
}
