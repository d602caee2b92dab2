package io.cairn.engine.wireguard;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The observed state of one tunnel on one node.
 *
 * @param lines the output of {@code probe.sh}
 */
record TunnelFacts(TunnelConfig config, NodeFacts node, List<String> lines) {
  private static final Pattern UP = Pattern.compile("[<,]UP[,>]");

  TunnelFacts {
    lines = List.copyOf(lines);
  }

  private static String name(TunnelConfig config) {
    return "wireguard:" + config.device();
  }

  static List<Probe> probes(TunnelConfig config) {
    TunnelPaths paths = config.paths();
    String script =
        paths
            .template("probe.sh")
            .withoutFinalNewline()
            .with("device", config.device())
            .with("unit", paths.unit())
            .with("subnet", config.network().subnet())
            .withShell(
                "addresses",
                Shell.join(config.peers().stream().map(peer -> peer.address().toString()).toList()))
            .text();
    return List.of(
        new Probe(name(config), script, List.of(paths.unit())),
        Probe.file(paths.script()),
        config.unit().probe());
  }

  /** Empty if the node or its probe did not answer. */
  static Optional<TunnelFacts> of(TunnelConfig config, Context context) {
    return context
        .facts(config.node())
        .flatMap(
            node ->
                node.reply(name(config))
                    .filter(Reply::ok)
                    .map(reply -> new TunnelFacts(config, node, reply.out().lines().toList())));
  }

  Optional<String> publicKey() {
    return after("key ");
  }

  /** The public key that this node has for that peer. */
  Optional<String> keyOf(NodeName peer) {
    return after("stored " + peer + " ");
  }

  /** The address, with its prefix length, with which the tunnel was set up; empty for a new one. */
  Optional<String> builtWith() {
    return after("built ");
  }

  /** Whether an interface of that name exists that is not this tunnel. */
  boolean isForeign() {
    return after("link ").filter(link -> !link.contains("link/ether " + config.mac())).isPresent();
  }

  /** Whether there is a confirmed script to roll back to. */
  boolean wasConfirmed() {
    return !node.file(config.paths().script()).isMissing();
  }

  /** Whether the declared script is the confirmed one, and no other has run since. */
  boolean isConfirmed() {
    return config.script(config.paths().script()).isIn(node) && !lines.contains("unconfirmed");
  }

  /** The first difference that running the script and enabling its unit would repair. */
  Optional<String> drift() {
    if (!isUp()) {
      return Optional.of(config.device() + " is down");
    }
    if (after("link ").filter(link -> link.contains(" mtu " + config.mtu() + " ")).isEmpty()) {
      return Optional.of("the MTU is not " + config.mtu());
    }
    if (!lines.contains("sealed")) {
      return Optional.of("the route that prevents unencrypted traffic is missing");
    }
    if (publicKey().isEmpty() || !after("using ").equals(publicKey()) || !hasPeersLoaded()) {
      return Optional.of("WireGuard has other keys than its files");
    }
    return config.unit().isIn(node) && lines.contains("unit enabled")
        ? Optional.empty()
        : Optional.of("its unit is changed or disabled");
  }

  boolean isUp() {
    return after("link ").filter(UP.asPredicate()).isPresent()
        && lines.contains("running")
        && lines.contains("address " + config.withPrefix());
  }

  private boolean hasPeersLoaded() {
    return config.peers().stream()
        .flatMap(peer -> keyOf(peer.node()).map(key -> key + " " + peer.address() + "/32").stream())
        .collect(Collectors.toSet())
        .equals(all("loaded ").collect(Collectors.toSet()));
  }

  /** The peers that did not answer a ping through the tunnel. */
  List<TunnelConfig> silent() {
    return config.peers().stream()
        .filter(peer -> !lines.contains("answers " + peer.address()))
        .toList();
  }

  private Optional<String> after(String prefix) {
    return all(prefix).findFirst();
  }

  private Stream<String> all(String prefix) {
    return lines.stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .filter(rest -> !rest.isBlank());
  }
}
