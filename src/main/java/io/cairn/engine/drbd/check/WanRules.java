package io.cairn.engine.drbd.check;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.storage.DrbdOptions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The notes on replication to another site, for the plan that creates the resource. */
record WanRules(ReplicationLink link) {
  List<Finding> all() {
    return Stream.concat(unencrypted().stream(), synchronous().stream()).toList();
  }

  /** All but {@link #exposed}, which every plan has already. */
  List<Finding> atCreation() {
    return all().stream().filter(note -> !exposed().equals(Optional.of(note))).toList();
  }

  /** The note on a public address. Unlike the others, {@code check} shows it too. */
  Optional<Finding> exposed() {
    return unencrypted().filter(_ -> publicAddress().isPresent());
  }

  private Optional<IpAddress> publicAddress() {
    return nodes().stream()
        .flatMap(node -> link.address(node).stream())
        .filter(address -> !address.isPrivate() && !address.value().isLinkLocalAddress())
        .findFirst();
  }

  private List<NodeName> nodes() {
    return link.cluster().nodesOf(link.resource());
  }

  /** DRBD 8.4 has no TLS; {@code cram-hmac-alg} authenticates the peer only (drbd.conf-8.4(5)). */
  private Optional<Finding> unencrypted() {
    Optional<IpAddress> exposed = publicAddress();
    if (link.isEncrypted() || (exposed.isEmpty() && link.kind() == DrbdOptions.Link.LAN)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.note(Code.DRBD_UNENCRYPTED)
            .at(Location.of(link.resource().name()))
            .saw(
                exposed.map(address -> "the public address " + address).orElse("link: wan"),
                "a private link, or a tunnel")
            .because(
                "DRBD authenticates its peer, but anyone on the path can read and change the replicated data.",
                "If the link crosses a network that you do not trust, replicate over a network with 'wireguard', or over a VPN of your own."));
  }

  private Optional<Finding> synchronous() {
    if (link.kind() == DrbdOptions.Link.LAN
        || link.resource().options().protocol().between(nodes().getFirst(), nodes().getLast())
            != DrbdOptions.Protocol.C) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.note(Code.DRBD_SYNCHRONOUS_WAN)
            .at(Location.of(link.resource().name()))
            .saw("protocol C with link: wan", "a round-trip time that the applications can bear")
            .because(
                "At a round-trip time of 20 ms, a program that syncs each write makes at most 50 writes per second.",
                "Keep protocol C if a failover must not lose a write. Otherwise write 'protocol: A'."));
  }
}
