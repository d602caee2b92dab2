package io.cairn.proposal;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.network.NicAddress;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.SshTarget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A surveyed server that is not yet a cluster node.
 *
 * @param name its host name
 * @param ssh its SSH target
 * @param group its volume group with the most free space, if Cairn can use one
 */
public record Server(
    NodeName name,
    SshTarget ssh,
    List<ServerDisk> disks,
    List<NicAddress> nics,
    Optional<ServerGroup> group) {
  public Server {
    disks = List.copyOf(disks);
    nics = List.copyOf(nics);
  }

  /** The server as a survey found it. */
  public static Server of(SshTarget ssh, NodeFacts facts) {
    return new Server(
        new NodeName(facts.system().hostName()),
        ssh,
        ServerDisk.of(facts),
        NicAddress.of(facts),
        ServerGroup.of(facts));
  }

  /** Its main address: the one on the route to its gateway, otherwise its first. */
  public Optional<IpAddress> mainAddress() {
    return nics.stream()
        .min(Comparator.comparing(nic -> nic.gateway().isEmpty()))
        .map(nic -> nic.address().address());
  }
}
