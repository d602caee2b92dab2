package io.cairn.engine.node;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.HostNames;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The desired and the actual content of {@code /etc/hosts} (hosts(5)).
 *
 * <p>A node's name resolves to the address at which users and programs reach it: the literal
 * address in its {@code ssh}, else its {@code address}, but see {@link UnmanagedNames}. Its address
 * in each network has a name of its own, as in {@code node1-replication}. The resolver takes the
 * first matching line, so the name must not appear on an earlier loopback line: DRBD and Pacemaker
 * on a node would talk to themselves. A node with a domain in its name also gets its short name,
 * unless that is ambiguous. Among cloud instances, a name resolves to the address in the primary
 * network.
 */
final class HostsFile {
  private static final String BLOCK = "hosts";

  private final List<String> lines;

  private HostsFile(List<String> lines) {
    this.lines = List.copyOf(lines);
  }

  static HostsFile parse(String text) {
    return new HostsFile(text.lines().toList());
  }

  static boolean hasBlock(String text) {
    return text.contains("# BEGIN Cairn");
  }

  /** Cairn's block for that node. */
  static ManagedFile block(
      Cluster cluster, NodeName self, HostsFile existing, UnmanagedNames unmanaged) {
    Viewpoint reader = new Viewpoint(cluster.node(self), unmanaged);
    Others others =
        cluster
            .derived()
            .of(
                Others.class,
                List.<Object>of(reader.node().machine().isPresent(), unmanaged),
                () -> Others.of(cluster, reader));
    List<String> longNames = existing.longNames(self);
    Set<NetworkName> redirected = Volumes.of(cluster).redirectedOn(self, cluster);
    if (longNames.isEmpty() && redirected.isEmpty()) {
      return ManagedFile.block(NodeProbes.HOSTS, BLOCK, others.all());
    }
    StringBuilder text = new StringBuilder();
    for (Node node : cluster.nodes().values()) {
      if (node.name().equals(self)) {
        text.append(lines(cluster, node, reader, longNames, Set.of()));
      } else {
        text.append(
            redirected.isEmpty()
                ? others.lines(node)
                : lines(cluster, node, reader, List.of(), redirected));
      }
    }
    return ManagedFile.block(NodeProbes.HOSTS, BLOCK, text.toString());
  }

  /**
   * The lines of each node as they appear on other servers, or on other instances, and all of them
   * in the file's order.
   */
  private record Others(Map<NodeName, String> byNode, String all) {
    static Others of(Cluster cluster, Viewpoint reader) {
      Map<NodeName, String> byNode = new LinkedHashMap<>();
      cluster
          .nodes()
          .values()
          .forEach(
              node ->
                  byNode.put(
                      node.name(), HostsFile.lines(cluster, node, reader, List.of(), Set.of())));
      return new Others(byNode, String.join("", byNode.values()));
    }

    String lines(Node node) {
      return byNode.getOrDefault(node.name(), "");
    }
  }

  /** The node whose file is written. */
  private record Viewpoint(Node node, UnmanagedNames unmanaged) {
    Optional<IpAddress> addressOf(Node other) {
      return HostNames.address(other, node).filter(_ -> !unmanaged.contains(other.name()));
    }
  }

  /** The cluster's GlusterFS volumes. */
  private record Volumes(List<GlusterVolume> all) {
    static Volumes of(Cluster cluster) {
      return cluster
          .derived()
          .of(
              Volumes.class,
              "",
              () ->
                  new Volumes(
                      cluster.bottomUp().stream()
                          .filter(GlusterVolume.class::isInstance)
                          .map(GlusterVolume.class::cast)
                          .toList()));
    }

    /**
     * The storage networks that this client of their volumes is not in. It connects to the bricks
     * by the servers' aliases in that network, so there these resolve like the servers' own names.
     */
    Set<NetworkName> redirectedOn(NodeName client, Cluster cluster) {
      return all.stream()
          .filter(volume -> volume.clients().contains(client))
          .flatMap(volume -> volume.network().stream())
          .filter(network -> cluster.network(network).addressOf(cluster.node(client)).isEmpty())
          .collect(Collectors.toSet());
    }
  }

  private static String lines(
      Cluster cluster,
      Node node,
      Viewpoint reader,
      List<String> longNames,
      Set<NetworkName> redirected) {
    StringBuilder text = new StringBuilder();
    entries(cluster, node, reader, longNames, redirected)
        .forEach(
            (address, names) ->
                text.append(address).append(' ').append(String.join(" ", names)).append('\n'));
    return text.toString();
  }

  private static Map<IpAddress, List<String>> entries(
      Cluster cluster,
      Node node,
      Viewpoint reader,
      List<String> longNames,
      Set<NetworkName> redirected) {
    Map<IpAddress, List<String>> entries = new LinkedHashMap<>();
    HostNames hosts = HostNames.of(cluster);
    String shown = hosts.shortest(node.name());
    reader
        .addressOf(node)
        .ifPresent(
            address -> {
              // the long name first: the resolver's canonical name, which hostname -f prints
              List<String> names = new ArrayList<>(longNames);
              names.add(node.name().text());
              if (!names.contains(shown)) {
                names.add(shown);
              }
              entries.put(address, names);
            });
    for (Network network : cluster.networks().values()) {
      network
          .addressOf(node)
          .flatMap(
              own ->
                  redirected.contains(network.name()) ? reader.addressOf(node) : Optional.of(own))
          .ifPresent(address -> name(entries, address, hosts.alias(node.name(), network)));
    }
    node.address()
        .filter(address -> redirected.isEmpty() && !entries.containsKey(address))
        .ifPresent(address -> name(entries, address, shown + "-replication"));
    return entries;
  }

  private static void name(Map<IpAddress, List<String>> entries, IpAddress address, String name) {
    entries.computeIfAbsent(address, _ -> new ArrayList<>()).add(name);
  }

  /** The whole text with the block, and with the node's name removed from loopback lines. */
  String withoutLoopback(NodeName self, ManagedFile block) {
    if (!(block.content() instanceof ManagedFile.Content.Block own)) {
      throw new IllegalArgumentException("not a block: " + block);
    }
    StringBuilder text = new StringBuilder();
    boolean inside = false;
    for (String line : lines) {
      inside = inside || line.equals(own.begin());
      if (!inside) {
        text.append(isLoopback(line) ? without(line, self) : line).append('\n');
      }
      inside = inside && !line.equals(own.end());
    }
    return text + own.begin() + "\n" + own.text() + own.end() + "\n";
  }

  /** Whether a loopback line has the node's name. */
  boolean hasLoopback(NodeName self) {
    return lines.stream().anyMatch(line -> isLoopback(line) && !without(line, self).equals(line));
  }

  /** The node's fully qualified names, on lines inside or outside Cairn's block. */
  List<String> longNames(NodeName self) {
    return lines.stream()
        .filter(line -> !line.startsWith("#") && mayHaveLongName(line))
        .flatMap(line -> names(line).stream())
        .filter(name -> isLong(name, self))
        .distinct()
        .toList();
  }

  /** For each name outside Cairn's block, its first address that is not a loopback address. */
  Map<String, String> elsewhere() {
    return addresses(false);
  }

  /** The address of each name in Cairn's block. */
  Map<String, String> managed() {
    return addresses(true);
  }

  private Map<String, String> addresses(boolean ofBlock) {
    Map<String, String> addresses = new HashMap<>();
    boolean inside = false;
    for (String line : lines) {
      inside =
          (inside || line.equals("# BEGIN Cairn " + BLOCK)) && !line.equals("# END Cairn " + BLOCK);
      if (inside == ofBlock && !isLoopback(line)) {
        for (String name : names(line)) {
          addresses.putIfAbsent(name, fields(line).getFirst());
        }
      }
    }
    return addresses;
  }

  private static String without(String line, NodeName self) {
    List<String> names = names(line);
    List<String> others =
        names.stream()
            .filter(name -> !List.of(self.text(), self.host()).contains(name))
            .filter(name -> !isLong(name, self))
            .toList();
    if (others.size() == names.size()) {
      return line;
    }
    return others.isEmpty()
        ? "# taken out by Cairn: " + line
        : fields(line).getFirst() + "\t" + String.join(" ", others);
  }

  private static boolean isLong(String name, NodeName node) {
    return name.toLowerCase(Locale.ROOT).startsWith(node.text().toLowerCase(Locale.ROOT) + ".");
  }

  /**
   * Whether a dot follows the first blank. A cheap test that avoids splitting every line, since
   * each node's file lists all nodes.
   */
  private static boolean mayHaveLongName(String line) {
    int dot = line.lastIndexOf('.');
    int at = 0;
    while (at < dot && !Character.isWhitespace(line.charAt(at))) {
      at++;
    }
    return at < dot;
  }

  private static boolean isLoopback(String line) {
    String text = line.strip();
    return text.startsWith("127.")
        || (text.startsWith("::1") && fields(text).getFirst().equals("::1"));
  }

  private static List<String> names(String line) {
    List<String> fields = fields(line);
    return fields.isEmpty() ? List.of() : fields.subList(1, fields.size());
  }

  private static List<String> fields(String line) {
    int comment = line.indexOf('#');
    String text = (comment < 0 ? line : line.substring(0, comment)).strip();
    return text.isEmpty() ? List.of() : Arrays.asList(text.split("\\s+"));
  }
}
