package io.cairn.engine.firewall;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.ComposeProject;
import io.cairn.graph.Firewall;
import io.cairn.graph.Layer;
import io.cairn.graph.Readiness;
import io.cairn.graph.Service;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The engine for the nodes' firewall; owns no layer. Findings: {@code FW-xx}. */
public final class FirewallEngine implements Engine {
  @Override
  public String name() {
    return "firewall";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return cluster.firewall().isPresent()
        ? FirewallFacts.probes()
        : List.of(Probe.file(Ruleset.RULES));
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.empty();
  }

  @Override
  public List<Step> plan(Context context) {
    return isReadable(context.cluster())
        ? context.onEachNode(
            node ->
                context.facts(node).stream()
                    .flatMap(facts -> new FirewallPlanner(node, context).steps(facts).stream())
                    .toList())
        : List.of();
  }

  /** Whether the node has rules that do not name the port, and an apply would change them. */
  public static boolean isPending(int port, NodeName node, Context context) {
    NodeFacts facts = context.facts(node).orElseThrow();
    return isReadable(context.cluster())
        && facts
            .file(Ruleset.RULES)
            .found()
            .filter(rules -> !rules.contains(Integer.toString(port)))
            .isPresent()
        && !new FirewallPlanner(node, context).steps(facts).isEmpty();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return context.cluster().firewall().filter(_ -> isReadable(context.cluster())).stream()
        .flatMap(firewall -> states(firewall, context).stream())
        .toList();
  }

  private static List<NodeState> states(Firewall firewall, Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).stream()
                .map(
                    facts -> {
                      FirewallPlanner planner = new FirewallPlanner(node, context);
                      boolean isThere = planner.steps(facts).isEmpty();
                      return new NodeState(
                          node,
                          "firewall",
                          isThere ? Health.OK : Health.ABSENT,
                          isThere
                              ? "allows SSH and %d more"
                                  .formatted(planner.wanted(facts, firewall).openings().size())
                              : "not as declared",
                          bypass(node, facts, firewall).stream().toList());
                    })
                .toList());
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return cluster.firewall().stream().flatMap(firewall -> check(firewall, cluster)).toList();
  }

  private static Stream<Finding> check(Firewall firewall, Cluster cluster) {
    List<Service> services =
        cluster.layers().values().stream()
            .filter(Service.class::isInstance)
            .map(Service.class::cast)
            .toList();
    return Stream.of(
            cluster.nodes().values().stream()
                .filter(node -> node.addresses().isEmpty())
                .map(FirewallEngine::unknown),
            cluster.layers().values().stream()
                .flatMap(FirewallEngine::clientPorts)
                .filter(firewall::isOnlyInRestrictedRanges)
                .map(FirewallEngine::staysOpen),
            services.stream()
                .filter(service -> firewall.open().isEmpty() && hasUnknownPort(service, cluster))
                .map(FirewallEngine::staysClosed))
        .flatMap(findings -> findings);
  }

  /** The single TCP ports that are opened without a rule in the file. */
  private static Stream<Integer> clientPorts(Layer layer) {
    if (layer instanceof ComposeApp app) {
      return app.clientPorts()
          .filter(port -> !port.isUdp() && port.first() == port.last())
          .map(ComposeProject.Published::first);
    }
    return layer instanceof Service service ? service.port().stream() : Stream.empty();
  }

  /** A floating IP shows that the service has clients on other machines. */
  private static boolean hasUnknownPort(Service service, Cluster cluster) {
    return service.ready().flatMap(Readiness::endpoint).isEmpty()
        && Stream.concat(cluster.lowerLayers(service).stream(), cluster.above(service).stream())
            .anyMatch(Vip.class::isInstance);
  }

  private static Finding staysClosed(Service service) {
    return Finding.warning(Code.FW_SERVICE_CLOSED)
        .at(Location.of(service.name()))
        .saw("no port in its 'ready', and none in 'firewall'", "the port that its clients use")
        .because(
            "The firewall drops the connections to its floating IP.",
            "Name the port, as in 'ready: 3306' or 'firewall: [3306]'.");
  }

  private static Finding staysOpen(int port) {
    return Finding.note(Code.FW_RANGE_DOES_NOT_RESTRICT)
        .at(Location.of("firewall"))
        .saw("a range with 'from' that includes " + port, "a rule for that port alone")
        .because(
            "The port of a service is open to everybody, unless a rule with 'from' names it alone.",
            "To restrict it, add 'PORT from NETWORK'. To keep it open, add the port without 'from'.");
  }

  @Override
  public List<Finding> check(Context context) {
    return context.onEachNode(
        node ->
            context.cluster().firewall().stream()
                .flatMap(
                    rules ->
                        context.facts(node).stream()
                            .flatMap(
                                facts ->
                                    Stream.of(
                                            bypass(node, facts, rules).stream(),
                                            closedTunnels(node, facts, rules),
                                            closedReplication(node, facts, context))
                                        .flatMap(each -> each)))
                .toList());
  }

  /**
   * The first rules have no ports to carry over, and a connected DRBD has no listening socket by
   * which the plan would name its port (drbd_receiver.c, conn_connect).
   */
  private static Stream<Finding> closedReplication(
      NodeName node, NodeFacts facts, Context context) {
    return OmittedLayers.on(node, context)
        .resources()
        .filter(_ -> facts.file(Ruleset.RULES).isMissing())
        .map(
            unit ->
                OmittedLayers.refusal(
                    node,
                    unit,
                    "The new firewall would close its port, and its replicas could not connect again."));
  }

  /** Only before the first rules: a VPN client has another port after each start. */
  private static Stream<Finding> closedTunnels(NodeName node, NodeFacts facts, Firewall firewall) {
    return FirewallFacts.of(facts)
        .tunnels()
        .filter(_ -> facts.file(Ruleset.RULES).isMissing())
        .filter(
            tunnel ->
                firewall.open().stream()
                    .noneMatch(open -> open.includes(tunnel.transport(), tunnel.port())))
        .map(
            tunnel ->
                Finding.error(Code.FW_TUNNEL_CLOSED)
                    .at(Location.of(node))
                    .saw("a VPN on port " + tunnel, "its port in 'firewall'")
                    .because(
                        "An established tunnel keeps working until it is idle, so the rollback would not notice a lock-out.",
                        "List the port, as in 'firewall: [51820/udp]'. To close it nevertheless, write '51820/udp from 127.0.0.1'."));
  }

  private static Optional<Finding> bypass(NodeName node, NodeFacts facts, Firewall firewall) {
    String ports =
        ForwardedPorts.of(facts).stream()
            .filter(forwarded -> !firewall.isOpenToAll(forwarded))
            .map(forwarded -> forwarded.ports() + "/" + forwarded.transport().word())
            .collect(Collectors.joining(", "));
    return ports.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.FW_FORWARDED_PORTS)
                .at(Location.of(node))
                .saw("DNAT rules for " + ports, "only the ports in 'firewall' open")
                .because(
                    "Ports that Docker or Podman publishes are forwarded before Cairn's rules apply: they stay open to everybody.",
                    "Publish them on 127.0.0.1 only, or list them in 'firewall' if they are meant to be open."));
  }

  private static boolean isReadable(Cluster cluster) {
    return cluster.nodes().values().stream().noneMatch(node -> node.addresses().isEmpty());
  }

  private static Finding unknown(Node node) {
    return Finding.error(Code.FW_NO_ADDRESS)
        .at(Location.of(node.name()))
        .saw(
            "its 'ssh' is a host name: " + node.ssh().host(),
            "an IP address for the other nodes' rules")
        .because(
            "The firewalls of the other nodes would block this node.",
            "Give the node an 'address', or an address in place of the name in 'ssh'.");
  }
}
