package io.cairn.engine.firewall;

import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.net.Subnet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/**
 * The inbound rules of one node, in nft(8) syntax; loading them replaces the former ones
 * atomically.
 */
record Ruleset(SequencedSet<Integer> loginPorts, List<FirewallPorts> openings) {
  static final String HOME = "/var/lib/cairn/firewall";

  /** The confirmed rules, which are loaded at boot. */
  static final String RULES = HOME + "/rules";

  /** The rules on trial, until a new login has proved that they let Cairn in. */
  static final String TRIED = HOME + "/tried";

  Ruleset {
    openings = List.copyOf(openings);
  }

  ManagedFile file(String path) {
    return ManagedFile.whole(path, text()).checkedBy("nft", "--check", "-f", ManagedFile.CANDIDATE);
  }

  // DHCP replies come from the server that was asked, but go to an address that is not configured
  // yet (RFC 2131, 4.1; RFC 8415, 7.2). ICMP is needed for path MTU discovery and IPv6 neighbor
  // discovery (RFC 4890). Protocols are given by number, because a minimal system has no
  // /etc/protocols. Conntrack does not know connections that predate the first stateful rule: their
  // packets would be dropped until this side sends one, and DRBD times out after half a second.
  private String text() {
    String logins =
        loginPorts.stream().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    return """
        table inet cairn
        delete table inet cairn
        table inet cairn {
          chain input {
            type filter hook input priority filter; policy drop;
            ct state established,related accept
            tcp flags & (syn | ack) != syn accept comment "connections that are there"
            iif lo accept
            meta l4proto { 1, 58 } accept comment "ICMP"
            udp sport 67 udp dport 68 accept
            ip6 saddr fe80::/10 udp dport 546 accept
            tcp dport %s accept comment "SSH"
        %s  }
        }
        """
        .formatted(
            logins, openings.stream().map(Ruleset::lines).collect(Collectors.joining()).indent(4));
  }

  private static String lines(FirewallPorts opening) {
    String what =
        opening.transport() == FirewallPorts.Transport.VRRP
            ? "meta l4proto 112"
            : opening.transport().word() + " dport " + opening.ports();
    String ports = "%s accept comment \"%s\"\n".formatted(what, opening.what());
    return opening.from().isEmpty()
        ? ports
        : from("ip", opening, true, ports) + from("ip6", opening, false, ports);
  }

  private static String from(String family, FirewallPorts opening, boolean isIpv4, String ports) {
    String sources =
        opening.from().stream()
            .filter(subnet -> subnet.address().isIpv4() == isIpv4)
            .map(Ruleset::shown)
            .collect(Collectors.joining(", "));
    return sources.isEmpty() ? "" : family + " saddr { " + sources + " } " + ports;
  }

  private static String shown(Subnet subnet) {
    return subnet.prefix() == subnet.address().bits()
        ? subnet.address().toString()
        : subnet.toString();
  }

  /** Whether the port is still reachable from at least one source. */
  boolean includes(FirewallPorts.Transport transport, int port) {
    return (transport == FirewallPorts.Transport.TCP && loginPorts.contains(port))
        || openings.stream().anyMatch(opening -> opening.includes(transport, port));
  }
}
