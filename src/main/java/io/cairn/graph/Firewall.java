package io.cairn.graph;

import io.cairn.graph.net.Subnet;
import java.util.List;

/**
 * The node firewall, which allows only the traffic that the cluster needs.
 *
 * @param open the additional ports that the file opens
 */
public record Firewall(List<FirewallPorts> open) {
  public Firewall {
    open = List.copyOf(open);
  }

  /**
   * The sources to which the file restricts that TCP port; empty if it is unrestricted. A range
   * alone restricts nothing: {@code 1-65535 from NETWORK} is meant to open more.
   */
  public List<Subnet> sources(int port) {
    List<FirewallPorts> rules = rules(port);
    return rules.stream().anyMatch(rule -> rule.from().isEmpty()) || isOnlyInRestrictedRanges(port)
        ? List.of()
        : rules.stream().flatMap(rule -> rule.from().stream()).distinct().toList();
  }

  /** Whether the file opens all of those ports to everybody. */
  public boolean isOpenToAll(FirewallPorts ports) {
    return open.stream()
        .filter(rule -> rule.from().isEmpty())
        .anyMatch(
            rule ->
                rule.includes(ports.transport(), ports.first())
                    && rule.includes(ports.transport(), ports.last()));
  }

  /** Whether the rules for that TCP port all have a {@code from}, yet do not restrict it. */
  public boolean isOnlyInRestrictedRanges(int port) {
    List<FirewallPorts> rules = rules(port);
    return !rules.isEmpty()
        && rules.stream().allMatch(rule -> !rule.from().isEmpty() && rule.first() < rule.last());
  }

  private List<FirewallPorts> rules(int port) {
    return open.stream().filter(rule -> rule.includes(FirewallPorts.Transport.TCP, port)).toList();
  }
}
