package io.cairn.graph;

import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Node;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A firewall rule: a port range and its allowed sources.
 *
 * @param what the service on these ports
 * @param last the last port; equal to the first for a single port
 * @param from the allowed sources; empty for everyone
 */
public record FirewallPorts(
    String what, Transport transport, int first, int last, List<Subnet> from) {
  /** The syntax that {@link #parse} accepts, for messages. */
  public static final String RULE = "as in 443, 53/udp, 6000-6010 or 9100 from 10.1.9.0/24";

  /** The service name for a port that the file opens explicitly. */
  public static final String DECLARED = "cluster file";

  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp))?(?: +from +(\\S+))?");

  public FirewallPorts {
    from = List.copyOf(from);
  }

  /** The transport protocol. */
  public enum Transport {
    TCP,
    UDP,
    /** Has no ports. */
    VRRP;

    /** The lower-case name that tools use. */
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** A rule that is open to everyone. */
  public static FirewallPorts toAll(String what, Transport transport, int port) {
    return new FirewallPorts(what, transport, port, port, List.of());
  }

  /**
   * The rule for a service's TCP port. It is open to everyone, unless all {@code firewall} rules
   * for that port have a {@code from}. Then it is open to those sources, and to the nodes, whose
   * health checks and HAProxy connect to it.
   */
  public static FirewallPorts toClients(String what, int port, Cluster cluster) {
    List<Subnet> clients = cluster.firewall().map(rules -> rules.sources(port)).orElse(List.of());
    Stream<Subnet> nodes =
        cluster.nodes().values().stream()
            .flatMap(node -> node.addresses().stream())
            .map(Subnet::host)
            .filter(host -> clients.stream().noneMatch(net -> net.contains(host.address())));
    return clients.isEmpty()
        ? toAll(what, Transport.TCP, port)
        : new FirewallPorts(
            what, Transport.TCP, port, port, Stream.concat(clients.stream(), nodes).toList());
  }

  public PortPurpose purpose() {
    return PortPurpose.parse(what);
  }

  /** The name of the layer in the label; empty if the purpose has no layer. */
  public String layer() {
    return what.substring(purpose().label().length());
  }

  /** The same sources for another port. */
  public FirewallPorts at(int port) {
    return new FirewallPorts(what, transport, port, port, from);
  }

  /** A rule that is open to all declared addresses of these nodes. */
  public static FirewallPorts toNodes(
      String what,
      Transport transport,
      int first,
      int last,
      Collection<NodeName> nodes,
      Cluster cluster) {
    List<Subnet> from =
        nodes.stream()
            .distinct()
            .flatMap(node -> addresses(cluster.node(node), cluster))
            .distinct()
            .map(Subnet::host)
            .toList();
    if (from.isEmpty() && !nodes.isEmpty()) {
      throw new IllegalArgumentException("no address of " + nodes + " is known");
    }
    return new FirewallPorts(what, transport, first, last, from);
  }

  /** All declared addresses from which the node may connect. */
  public static Stream<IpAddress> addresses(Node node, Cluster cluster) {
    return Stream.concat(
        node.addresses().stream(),
        cluster.tunnelsOn(node.name()).stream().flatMap(tunnel -> tunnel.addressOf(node).stream()));
  }

  /** This rule with one more source. */
  public FirewallPorts alsoFor(IpAddress address) {
    return new FirewallPorts(
        what,
        transport,
        first,
        last,
        Stream.concat(from.stream(), Stream.of(Subnet.host(address))).distinct().toList());
  }

  /** Parses {@link #RULE}; empty if the text is invalid. */
  public static Optional<FirewallPorts> parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int first = Integer.parseInt(matcher.group(1));
    int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
    Optional<String> from = Optional.ofNullable(matcher.group(4));
    Optional<Subnet> only =
        from.flatMap(
            who ->
                who.contains("/")
                    ? Subnet.parse(who).map(Subnet::whole)
                    : IpAddress.parse(who).map(Subnet::host));
    return first < 1 || last < first || last > 65_535 || from.isPresent() != only.isPresent()
        ? Optional.empty()
        : Optional.of(
            new FirewallPorts(
                DECLARED,
                "udp".equals(matcher.group(3)) ? Transport.UDP : Transport.TCP,
                first,
                last,
                only.stream().toList()));
  }

  /** Whether the rule covers that port. */
  public boolean includes(Transport carrier, int port) {
    return transport == carrier && first <= port && port <= last;
  }

  /** The port range, as in {@code 7788} or {@code 6000-6010}. */
  public String ports() {
    return first == last ? Integer.toString(first) : first + "-" + last;
  }
}
