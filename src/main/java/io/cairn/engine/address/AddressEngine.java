package io.cairn.engine.address;

import io.cairn.contract.Activatable;
import io.cairn.contract.Alerting;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.IpQuery;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The engine for floating IPs. Each follows the node on which its backing layer is active, or one
 * of them if there are several.
 */
public final class AddressEngine implements Activatable, Alerting, Monitored {
  @Override
  public String name() {
    return "address";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Vip;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    List<String> packages = new ArrayList<>(List.of("iputils-arping"));
    if (cluster.isShared(layer)) {
      packages.add("keepalived");
    }
    if (!address(layer).balance().isEmpty()) {
      packages.addAll(List.of("haproxy", "nftables"));
    }
    address(layer).route().ifPresent(route -> packages.addAll(route.packages()));
    return new Requirements(packages, List.of());
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new AddressGuide(address(layer));
  }

  /**
   * Checks the kernel's addresses: the unit stays active when a network restart drops the address.
   */
  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    Vip address = address(layer);
    if (!(cluster.mobility(layer) instanceof Mobility.MovesWith)
        || address
            .sites()
            .networkOn(node)
            .filter(name -> !cluster.network(name).isOn(node))
            .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new HealthCheck(
            AddressUnit.name(address, cluster),
            AddressUnit.check(address, node, cluster),
            Duration.ZERO,
            Optional.of(AddressUnit.restore(address, node, cluster))));
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    List<Probe> probes = new ArrayList<>();
    for (Vip layer : on(cluster.bottomUpOn(node))) {
      String unit = AddressUnit.name(layer, cluster);
      probes.add(Probe.file(Units.path(unit)));
      layer
          .route()
          .ifPresent(route -> probes.addAll(RoutePlanner.probes(layer, route, node, cluster)));
      if (cluster.isShared(layer)) {
        SharedAddress.files(layer).forEach(path -> probes.add(Probe.file(path)));
        probes.addAll(Balancer.probes(layer));
      }
      if (AddressMove.isMovable(layer, cluster)) {
        probes.add(Probe.file(AddressMove.bonusFile(layer)));
      }
      probes.add(
          new Probe(
                  AddressFacts.probe(layer),
                  """
              unit %1$s; printf '%%s %%s %%s\\n' "${active:-unknown}" "${enabled:-disabled}" "$result"
              %3$s
              %2$s"""
                      .formatted(
                          Shell.quote(unit),
                          AddressFacts.script(layer.sites().addressOn(node).address()),
                          new AddressKeeper(layer, node, cluster).probe()
                              + "\n"
                              + new RouteUnit(layer, node, cluster).probe()),
                  List.of(unit))
              .sharing(List.of(IpQuery.SHARED))
              .unansweredOnFailure());
    }
    return List.copyOf(probes);
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node ->
            context.facts(node).stream()
                .flatMap(
                    facts ->
                        on(context.cluster().bottomUpOn(node)).stream()
                            .flatMap(layer -> steps(layer, node, facts, context).stream()))
                .toList());
  }

  private static List<Step> steps(Vip layer, NodeName node, NodeFacts facts, Context context) {
    if (!context.cluster().isShared(layer)) {
      return new AddressPlanner(layer, node, context).steps(facts);
    }
    List<Step> steps = new ArrayList<>(new SharedAddress(layer, context).steps(node, facts));
    steps.addAll(balancer(layer, context).steps(node, facts));
    return steps;
  }

  private static Balancer balancer(Vip layer, Context context) {
    return new Balancer(layer, new SharedAddress(layer, context).number(), context);
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return on(cluster.bottomUp()).stream()
        .filter(layer -> !layer.balance().isEmpty())
        .flatMap(
            layer ->
                cluster.isShared(layer)
                    ? tooMany(layer).stream()
                    : Stream.of(
                        Finding.error(Code.ADDRESS_NO_BALANCE_TARGET)
                            .at(Location.of(layer.name()))
                            .saw(
                                "'balance' over a service on one node",
                                "a service on several nodes")
                            .because(
                                "The floating IP is on the node that runs the service, which gets all connections.",
                                "Remove 'balance', or run the service on several nodes, over a shared file system.")))
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>();
    for (Vip layer : on(context.cluster().bottomUp())) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        context
            .facts(node)
            .map(facts -> new RoutePlanner(layer, node, facts, context))
            .flatMap(planner -> layer.route().map(planner::findings))
            .ifPresent(found -> found.forEach(findings::add));
      }
    }
    return findings;
  }

  @Override
  public List<Alerting.Alert> alerts(NodeName node, Cluster cluster) {
    return on(cluster.bottomUpOn(node)).stream()
        .filter(layer -> layer.route().isPresent())
        .flatMap(layer -> new RouteUnit(layer, node, cluster).alerts().stream())
        .toList();
  }

  private static Optional<Finding> tooMany(Vip layer) {
    return layer.balance().size() <= Balancer.MOST
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.ADDRESS_TOO_MANY_PORTS)
                .at(Location.of(layer.name()))
                .saw(layer.balance().size() + " ports", Balancer.MOST + " at most")
                .because(
                    "Each balanced port needs one of HAProxy's ports.",
                    "Use a second floating IP for the other ports."));
  }

  /**
   * A shared address is on the node that keepalived chose; the others follow their backing layer.
   */
  @Override
  public Optional<List<NodeName>> activeOn(Layer layer, Context context) {
    return Optional.of(layer)
        .filter(context.cluster()::isShared)
        .map(_ -> new SharedAddress(address(layer), context).holders());
  }

  /** The candidate nodes elect the holder with VRRP (RFC 9568). */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    return on(context.cluster().bottomUpOn(node)).stream()
        .filter(context.cluster()::isShared)
        .flatMap(
            layer ->
                Stream.concat(
                    Stream.of(
                        new FirewallPorts(
                            layer.name().text(),
                            FirewallPorts.Transport.VRRP,
                            0,
                            0,
                            new SharedAddress(layer, context).talking())),
                    balancer(layer, context).openings().stream()))
        .toList();
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.mayDestroy(layer) && context.facts(node).isPresent())
        .map(node -> new AddressPlanner(address(layer), node, context).forget())
        .toList();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(
        new AddressPlanner(address(layer), node, context).start("the address is missing"));
  }

  @Override
  public Optional<Finding> startObstacle(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .flatMap(facts -> new RoutePlanner(address(layer), node, facts, context).startObstacle());
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(new AddressPlanner(address(layer), node, context).stop());
  }

  @Override
  public List<LayerState> states(Context context) {
    return on(context.cluster().bottomUp()).stream()
        .flatMap(
            layer ->
                context.cluster().isShared(layer)
                    ? new SharedAddress(layer, context).states().stream()
                    : context.cluster().nodesOf(layer).stream()
                        .map(node -> AddressFacts.state(layer, node, context)))
        .toList();
  }

  private static List<Vip> on(List<Layer> layers) {
    return layers.stream().filter(Vip.class::isInstance).map(Vip.class::cast).toList();
  }

  private static Vip address(Layer layer) {
    if (layer instanceof Vip address) {
      return address;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no address: " + layer.name());
  }
}
