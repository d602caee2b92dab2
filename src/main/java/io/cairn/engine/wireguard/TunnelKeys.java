package io.cairn.engine.wireguard;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import java.util.List;
import java.util.stream.Stream;

/** The steps that generate a node's key, and give it the public keys of its peers. */
final class TunnelKeys {
  private TunnelKeys() {}

  /** A replaced node has no key, so its new one reaches its peers in the same plan. */
  static List<Step> steps(TunnelFacts seen, List<TunnelFacts> peers) {
    Stream<Step> own =
        seen.publicKey().isEmpty() ? Stream.of(generate(seen.config())) : Stream.empty();
    return Stream.concat(
            own,
            peers.stream()
                .filter(
                    peer ->
                        peer.publicKey().isEmpty()
                            || !peer.publicKey().equals(seen.keyOf(peer.config().node())))
                .map(peer -> carry(peer.config(), seen)))
        .toList();
  }

  private static Step generate(TunnelConfig config) {
    return Step.node("wireguard", "key-" + config.device(), config.node())
        .says("Generate the private key of " + config.device(), "the node has none")
        .runs(
            Command.script(
                """
                umask 077
                mkdir -p %1$s
                if [ ! -s %2$s ]; then
                  wg genkey > %2$s.new
                  sync %2$s.new
                  mv %2$s.new %2$s
                  sync %1$s
                fi"""
                    .formatted(config.paths().home(), config.paths().key())))
        .check(
            Guard.that("the key is valid", "wg pubkey < " + config.paths().key() + " > /dev/null"))
        .needs(NodeCondition.PACKAGES.on(config.node()))
        .provides(NodeCondition.TUNNEL_KEY.on(config.node()))
        .build();
  }

  private static Step carry(TunnelConfig peer, TunnelFacts seen) {
    TunnelConfig config = seen.config();
    boolean isNew = seen.keyOf(peer.node()).isEmpty();
    return Step.node("wireguard", "carry-" + config.device() + "-" + peer.node(), config.node())
        .mark(isNew ? PlanSymbol.CREATE : PlanSymbol.CHANGE)
        .says(
            "Copy the public key of " + peer.node() + " for " + config.device(),
            isNew ? "this node does not have it" : peer.node() + " has a new key")
        .carries(
            peer.node(),
            Command.script("wg pubkey < " + peer.paths().key()),
            Command.script(
                """
                umask 077
                mkdir -p %1$s/peers
                grep -m 1 -x -E '[A-Za-z0-9+/]{43}=' > %1$s/peer.new
                sync %1$s/peer.new
                mv %1$s/peer.new %1$s/peers/%2$s
                sync %1$s/peers"""
                    .formatted(config.paths().home(), peer.node())))
        .needs(NodeCondition.TUNNEL_KEY.on(peer.node()))
        .provides(NodeCondition.TUNNEL_PEER_KEYS.on(config.node()))
        .build();
  }
}
