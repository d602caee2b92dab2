package io.cairn.engine.firewall;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.FirewallPorts;
import io.cairn.shell.Reply;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The ports of a node that DNAT rules forward, as Docker and Podman do for published ports. Such
 * packets never pass the input chain (moby/moby issue 4737).
 */
final class ForwardedPorts {
  static final Probe PROBE =
      new Probe(
          "firewall:dnat",
          "{ iptables-save; ip6tables-save; nft --terse list ruleset; } 2> /dev/null"
              + " | grep -e ' -j DNAT ' -e ' dnat .*to ' || true");

  // -A DOCKER ! -i docker0 -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.17.0.2:80
  // tcp dport 8080-8081 dnat ip to 10.88.0.2
  private static final Pattern PORTS =
      Pattern.compile("\\b(tcp|udp) (?:--)?dport (\\d+(?:[:-]\\d+)?) ");

  private static final Pattern LOOPBACK = Pattern.compile("(?<!! )(?:-d|daddr) (?:127\\.|::1\\b)");

  private ForwardedPorts() {}

  static List<FirewallPorts> of(NodeFacts facts) {
    return facts
        .reply(PROBE.name())
        .map(Reply::out)
        .orElse("")
        .lines()
        .filter(rule -> !LOOPBACK.matcher(rule).find())
        .flatMap(rule -> PORTS.matcher(rule).results())
        .flatMap(
            ports ->
                FirewallPorts.parse(ports.group(2).replace(':', '-') + "/" + ports.group(1))
                    .stream())
        .distinct()
        .toList();
  }
}
