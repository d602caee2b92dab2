package io.cairn.engine.node;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of chrony's configuration that makes a cluster agree on one time, even without a time
 * server.
 */
final class ChronyConfig {
  /** Read by Debian's chrony.conf through its {@code confdir}. */
  static final String PATH = "/etc/chrony/conf.d/cairn.conf";

  // polled every 16 to 64 s: the link is private, and the nodes should agree soon after both
  // reboot. chrony.conf(5), local: in orphan mode every node polls all others, and the one with the
  // smallest reference ID serves its own clock, but only when no real source is left. Stratum 10
  // ranks far below real servers, whose strata are 1 to 4.
  private static final String ORPHAN = "local stratum 10 orphan\n";

  private ChronyConfig() {}

  static ManagedFile file(Cluster cluster, NodeName self) {
    StringBuilder text = new StringBuilder();
    text.append("# Where no other time source answers, the nodes agree among themselves.\n");
    Lines.of(cluster, "server %s iburst minpoll 4 maxpoll 6\n").appendTo(text, self);
    text.append(ORPHAN);
    Lines.of(cluster, "allow %s\n").appendTo(text, self);
    return ManagedFile.whole(PATH, text.toString())
        .checkedBy("chronyd", "-p", "-f", ManagedFile.CANDIDATE);
  }

  /**
   * One line per node, built once for all files: with a thousand nodes, each file has a thousand.
   *
   * @param own the position of each node's line, which its own file leaves out
   */
  private record Lines(String all, Map<NodeName, Span> own) {
    private record Span(int begin, int end) {}

    static Lines of(Cluster cluster, String line) {
      return cluster.derived().of(Lines.class, line, () -> written(cluster, line));
    }

    private static Lines written(Cluster cluster, String line) {
      StringBuilder all = new StringBuilder();
      Map<NodeName, Span> own = new HashMap<>();
      for (Node node : cluster.nodes().values()) {
        int begin = all.length();
        address(node, cluster).ifPresent(address -> all.append(line.formatted(address)));
        own.put(node.name(), new Span(begin, all.length()));
      }
      return new Lines(all.toString(), Map.copyOf(own));
    }

    void appendTo(StringBuilder text, NodeName self) {
      Span without = own.getOrDefault(self, new Span(0, 0));
      text.append(all, 0, without.begin()).append(all, without.end(), all.length());
    }
  }

  /** One address of each other node, preferably the one in the replication network. */
  static List<IpAddress> peers(Cluster cluster, NodeName self) {
    return cluster.nodes().values().stream()
        .filter(node -> !node.name().equals(self))
        .flatMap(node -> address(node, cluster).stream())
        .toList();
  }

  /** A tunnel between all nodes comes first: the sites may have no other route to each other. */
  private static Optional<IpAddress> address(Node node, Cluster cluster) {
    return cluster.tunnelsOn(node.name()).stream()
        .filter(tunnel -> tunnel.isOnAll(cluster.nodes().keySet()))
        .findFirst()
        .flatMap(tunnel -> tunnel.addressOf(node))
        .or(() -> outsideOfPrivateNetwork(node, cluster))
        .or(node::address)
        .or(() -> node.ssh().address());
  }

  /** The node's address in a network of all nodes, if some nodes lack its replication network. */
  private static Optional<IpAddress> outsideOfPrivateNetwork(Node node, Cluster cluster) {
    return cluster.networks().values().stream()
        .filter(network -> node.address().filter(network.subnet()::contains).isPresent())
        .flatMap(network -> Substitute.of(network, cluster).network().stream())
        .flatMap(network -> network.addressOf(node).stream())
        .findFirst();
  }

  /** The network that is used in place of a replication network; empty if that one is used. */
  private record Substitute(Optional<Network> network) {
    static Substitute of(Network replication, Cluster cluster) {
      return cluster
          .derived()
          .of(
              Substitute.class,
              replication.name().toString(),
              () -> new Substitute(find(replication, cluster)));
    }

    private static Optional<Network> find(Network replication, Cluster cluster) {
      Collection<Node> nodes = cluster.nodes().values();
      if (nodes.stream().noneMatch(node -> lacks(node, replication))) {
        return Optional.empty();
      }
      // all members or none: a request is answered only if it comes from the allowed address
      List<Node> members =
          nodes.stream()
              .filter(node -> node.address().isPresent() && replication.isOn(node.name()))
              .toList();
      return cluster.networks().values().stream()
          .filter(other -> !other.equals(replication) && other.isOnAll(cluster.nodes().keySet()))
          .filter(other -> members.stream().allMatch(node -> other.addressOf(node).isPresent()))
          .findFirst();
    }

    /** A node with an {@code address} of its own may be routed there, but a witness has none. */
    private static boolean lacks(Node node, Network network) {
      boolean isOutside = node.ssh().address().isPresent() && network.addressOf(node).isEmpty();
      return !network.isOn(node.name()) || (node.address().isEmpty() && isOutside);
    }
  }
}
