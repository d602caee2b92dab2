package io.cairn.engine.network;

import io.cairn.contract.fact.IpQuery;
import io.cairn.contract.fact.Probe;
import io.cairn.engine.network.change.CloudInit;
import io.cairn.engine.network.change.DesiredNetwork;
import io.cairn.engine.network.change.NetworkRollback;
import io.cairn.engine.network.netplan.NetplanFile;
import io.cairn.engine.network.networkd.Networkd;
import io.cairn.engine.network.networkd.NetworkdWait;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The network probes of every node; other engines may use {@value #SPEEDS} too. */
final class NetworkProbes {
  static final String LINKS = "network:links";
  static final String ROUTES = "network:routes";
  static final String ROUTES6 = "network:routes6";
  static final String IFUPDOWN = "network:ifupdown";
  static final String MANAGERS = "network:managers";
  static final String SPEEDS = "network:speeds";
  static final String PENDING = "network:pending";

  static final Probe ADDRESSES = IpQuery.links(LINKS);
  static final Probe DEFAULT_ROUTES = IpQuery.ipv4Routes(ROUTES);

  private NetworkProbes() {}

  static List<Probe> of(Cluster cluster, NodeName node) {
    List<String> services = services(cluster, node);
    Stream<Probe> linkFiles = NicNaming.of(cluster, node).stream().map(nic -> nic.file().probe());
    Stream<Probe> always =
        Stream.of(
            new Probe(
                PENDING, PENDING_SCRIPT), // first: what it waits for changes the others' answers
            ADDRESSES,
            DEFAULT_ROUTES,
            IpQuery.ipv6Routes(ROUTES6),
            new Probe(IFUPDOWN, IFUPDOWN_SCRIPT),
            new Probe(MANAGERS, managers(services), services),
            new Probe(SPEEDS, SPEEDS_SCRIPT));
    return Stream.concat(always, linkFiles).toList();
  }

  /**
   * The units that bring up the node's networks: ifupdown's two (networking.service,
   * ifup@.service), or systemd-networkd.
   */
  private static List<String> services(Cluster cluster, NodeName node) {
    return Stream.concat(
            Stream.of("networking.service", "systemd-networkd.service"),
            DesiredNetwork.of(cluster, node).stream()
                // escaped as systemd-escape(1) does
                .map(wanted -> "ifup@" + wanted.device().text().replace("-", "\\x2d") + ".service"))
        .distinct()
        .toList();
  }

  // If a killed Cairn left a change unconfirmed, the next one confirms it, provided that enough
  // time is left. Otherwise it would race with the rollback, so it waits for the rollback instead.
  private static final String PENDING_SCRIPT =
      """
      if [ -e %1$s ] && [ -z "$(find %1$s -newermt '-%2$d seconds')" ]; then
        waited=0
        while [ -e %1$s ] && [ "$waited" -lt %3$d ]; do sleep 1; waited=$((waited + 1)); done
      fi
      if [ -e %1$s ]; then echo armed; else echo nothing; fi"""
          .formatted(
              NetworkRollback.ARMED, NetworkRollback.SECONDS / 2, NetworkRollback.SECONDS + 30);

  // A bar before each line of a file distinguishes it from the lines that name files; awk adds a
  // missing final newline. netplan's secrets (Wi-Fi, tunnels, 802.1X) stay on the node, including
  // the lines nested below their keys.
  private static final String IFUPDOWN_SCRIPT =
      Script.resource(NetworkProbes.class, "config-probe.sh")
          .withoutFinalNewline()
          .withShell("waitFiles", String.join(" ", NetworkdWait.PATHS))
          .withShell("cloudInit", CloudInit.PATH)
          .withShell("hidden", NetplanFile.HIDDEN)
          .withShell("ownPrefix", Networkd.OWN)
          .withShell("fallbackPrefix", Networkd.FALLBACK)
          .text();

  // With br_netfilter, bridged frames pass through the FORWARD chain (ip-sysctl,
  // bridge-nf-call-iptables). Docker loads that module, and sets the chain's policy to DROP.
  // networkd keeps the state of a link in a file named by the link's index (systemd-networkd(8))
  private static String managers(List<String> services) {
    return Script.resource(NetworkProbes.class, "manager-probe.sh")
        .withoutFinalNewline()
        .withShell("services", services.stream().map(Shell::quote).collect(Collectors.joining(" ")))
        .text();
  }

  // reading the speed of an interface that is down, or has none, is an error
  private static final String SPEEDS_SCRIPT =
      """
      for path in /sys/class/net/*; do
        speed=-1; { read -r speed < "$path/speed"; } 2> /dev/null || speed=-1
        printf '%s %s\\n' "${path##*/}" "$speed"
      done""";
}
