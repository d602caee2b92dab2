package io.cairn.engine.address;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.TableWatch;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.shell.Reply;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * HAProxy behind a shared floating IP; it distributes connections over the nodes on which the
 * service answers.
 *
 * <p>The service itself listens on the port, on every address. So traffic to the floating IP is
 * redirected to a port of HAProxy; while HAProxy is not running, the local service answers.
 */
record Balancer(Vip layer, int number, Context context) {
  private static final String HOME = "/usr/local/lib/cairn/balance-";

  /** Below Linux's ephemeral ports (from 32768), eight for each address. */
  private static final int FIRST_PORT = 28_000;

  static final int MOST = 8;

  private Cluster cluster() {
    return context.cluster();
  }

  private static String unit(Vip layer) {
    return "cairn-balance-" + layer.name() + ".service";
  }

  private static String configuration(Vip layer) {
    return HOME + layer.name() + ".cfg";
  }

  private static String detour(Vip layer) {
    return HOME + layer.name() + ".nft";
  }

  static List<Probe> probes(Vip layer) {
    String unit = unit(layer);
    return Stream.of(
            Stream.of(configuration(layer), detour(layer), Units.path(unit)).map(Probe::file),
            layer.balance().isEmpty()
                ? Stream.<Probe>of()
                : TableWatch.probes(watch(layer)).stream(),
            Stream.of(
                new Probe(
                    name(layer),
                    "unit %s; echo \"${active:-unknown} ${enabled:-disabled}\""
                        .formatted(Shell.quote(unit)),
                    List.of(unit))))
        .flatMap(probes -> probes)
        .toList();
  }

  private static String name(Vip layer) {
    return "balance:" + layer.name();
  }

  private int own(int port) {
    return FIRST_PORT + number * MOST + layer.balance().indexOf(port);
  }

  /** HAProxy's own ports, and the service's, to which the HAProxy of another node connects. */
  List<FirewallPorts> openings() {
    String what = layer.name().text();
    return layer.balance().stream()
        .flatMap(
            port ->
                Stream.of(
                    FirewallPorts.toClients(what, port, cluster()).at(own(port)),
                    FirewallPorts.toNodes(
                        what,
                        FirewallPorts.Transport.TCP,
                        port,
                        port,
                        cluster().nodesOf(layer),
                        cluster())))
        .toList();
  }

  private static String watch(Vip layer) {
    return "balance-" + layer.name();
  }

  List<Step> steps(NodeName node, NodeFacts facts) {
    if (layer.balance().isEmpty()) {
      return facts.file(Units.path(unit(layer))).found().stream().map(_ -> end(node)).toList();
    }
    return Stream.concat(
            setUp(node, facts).stream(),
            new TableWatch(watch(layer), detour(layer), table()).step(node, facts).stream())
        .toList();
  }

  private Optional<Step> setUp(NodeName node, NodeFacts facts) {
    List<ManagedFile> missing =
        Stream.of(proxy(), detour(), service()).filter(file -> !file.isIn(facts)).toList();
    boolean runs =
        facts
            .reply(name(layer))
            .map(Reply::out)
            .map(String::strip)
            .filter("active enabled"::equals)
            .isPresent();
    if (missing.isEmpty() && runs) {
      return Optional.empty();
    }
    // a restart would close the clients' connections
    Command activate =
        runs && missing.equals(List.of(detour()))
            ? Command.exec("nft", "--file", detour(layer))
            : Command.exec("systemctl", "restart", "--", unit(layer));
    return Optional.of(
        Step.layer(layer.name(), "balance", node)
            .says(
                "Balance connections to " + layer.address().address() + " across the healthy nodes",
                missing.isEmpty() ? "HAProxy does not run" : "HAProxy is not set up as declared")
            .runs(missing.stream().map(Command::put).toList())
            .runs(UnitCommands.enable(unit(layer)), UnitCommands.renew(unit(layer)), activate)
            .check(Guard.that("HAProxy runs", "systemctl is-active -- " + Shell.quote(unit(layer))))
            .needs(NodeCondition.PACKAGES.on(node), NodeCondition.NETWORK.on(node))
            .build());
  }

  private Step end(NodeName node) {
    return Step.layer(layer.name(), "balance", node)
        .says(
            "Stop balancing connections to " + layer.address().address(),
            "'balance' is not declared any more")
        .mark(PlanSymbol.CHANGE)
        .runs(Command.script(forgetting(layer) + "systemctl daemon-reload"))
        .build();
  }

  // haproxy(1), and its Configuration Manual of 2.6: a connection that one server refuses is
  // redispatched to another
  private ManagedFile proxy() {
    StringBuilder text =
        new StringBuilder(
            """
            global
              user haproxy
              group haproxy
              maxconn 20000
            defaults
              mode tcp
              balance leastconn
              retries 3
              option redispatch 1
              timeout connect 3s
              timeout client 1h
              timeout server 1h
            """);
    for (int port : layer.balance()) {
      // a redirected connection keeps its address family, and a node may have no IPv6
      String any = layer.address().address().isIpv4() ? "" : "::";
      text.append("listen port-%d\n  bind %s:%d\n".formatted(port, any, own(port)));
      for (Server server : servers()) {
        text.append(
            "  server %s %s:%d check inter 2s fall 2 rise 2\n"
                .formatted(server.node(), server.at(), port));
      }
    }
    return ManagedFile.whole(configuration(layer), text.toString())
        .checkedBy("haproxy", "-c", "-q", "-f", ManagedFile.CANDIDATE);
  }

  private record Server(NodeName node, IpAddress at) {}

  private List<Server> servers() {
    Network network = cluster().network(layer.sites().first().network().orElseThrow());
    List<Server> servers = new ArrayList<>();
    for (NodeName node : cluster().nodesOf(layer)) {
      Optional<IpAddress> inside = network.addressOf(cluster().node(node));
      inside
          .or(() -> cluster().node(node).addresses().stream().findFirst())
          .ifPresent(at -> servers.add(new Server(node, at)));
    }
    return servers;
  }

  private String table() {
    return "inet cairn-balance-" + number;
  }

  private ManagedFile detour() {
    IpAddress address = layer.address().address();
    StringBuilder text =
        new StringBuilder(
            "table %1$s\ndelete table %1$s\ntable %1$s {\n  chain arriving {\n    type nat hook prerouting priority dstnat\n"
                .formatted(table()));
    for (int port : layer.balance()) {
      text.append(
          "    %s daddr %s tcp dport %d redirect to :%d\n"
              .formatted(address.isIpv4() ? "ip" : "ip6", address, port, own(port)));
    }
    // HAProxy listens on all addresses, and to the service its clients appear to come from a node
    text.append("  }\n  chain direct {\n    type filter hook input priority filter\n");
    text.append("    ct status dnat accept\n");
    for (int port : layer.balance()) {
      text.append("    tcp dport %d ct state new drop\n".formatted(own(port)));
    }
    return ManagedFile.whole(detour(layer), text.append("  }\n}\n").toString())
        .checkedBy("nft", "--check", "--file", ManagedFile.CANDIDATE);
  }

  private ManagedFile service() {
    return ManagedFile.whole(
        Units.path(unit(layer)),
        Script.of(
                """
                [Unit]
                Description=Connections to @address@, for several nodes (Cairn)
                Wants=network-online.target
                After=network-online.target
                [Service]
                Type=notify
                ExecStart=/usr/sbin/haproxy -Ws -f @config@
                ExecStartPost=/usr/sbin/nft --file @rules@
                ExecStop=-/usr/sbin/nft delete table @table@
                ExecStopPost=-/usr/sbin/nft delete table @table@
                KillMode=mixed
                Restart=always
                RestartSec=2
                [Install]
                WantedBy=multi-user.target
                """)
            .withShell("address", layer.address().address())
            .withShell("config", configuration(layer))
            .withShell("rules", detour(layer))
            .withShell("table", table())
            .text());
  }

  /** Shell that removes the balancer permanently. */
  static String forgetting(Vip layer) {
    return TableWatch.removal(watch(layer))
        + Script.of(
                """
                systemctl disable --quiet --now -- @unit@ 2> /dev/null || true
                rm --force -- @unitFile@ @config@ @rules@
                """)
            .withShell("unit", unit(layer))
            .withShell("unitFile", Units.path(unit(layer)))
            .withShell("config", configuration(layer))
            .withShell("rules", detour(layer))
            .text();
  }
}
