package io.cairn.engine.compose;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.Requirements;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.ComposeProject;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Rehearsal;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for Compose applications. */
public record ComposeEngine(UpdateSnapshot.Source snapshots)
    implements Activatable, Workload, Monitored {
  @Override
  public String name() {
    return "compose";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof ComposeApp;
  }

  private static List<ComposeApp> only(List<Layer> layers) {
    return layers.stream()
        .filter(ComposeApp.class::isInstance)
        .map(ComposeApp.class::cast)
        .toList();
  }

  private static ComposeFiles filesOf(Layer layer, Cluster cluster) {
    return new ComposeFiles((ComposeApp) layer, cluster);
  }

  /** {@link DockerPackages} installs the packages, without their daemon. */
  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return Requirements.NOTHING;
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ComposeGuide(filesOf(layer, cluster));
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return only(cluster.bottomUpOn(node)).stream()
        .map(layer -> filesOf(layer, cluster))
        .flatMap(
            files ->
                Stream.concat(
                    files.all().stream().map(ManagedFile::probe),
                    Stream.of(ComposeFacts.probe(files))))
        .toList();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    List<ComposePlanner> changed = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      Optional<NodeFacts> facts = context.facts(node);
      if (facts.isEmpty()) {
        continue;
      }
      List<ComposeApp> layers = only(context.cluster().bottomUpOn(node));
      DockerPackages.install(layers, node, facts.get()).ifPresent(steps::add);
      for (ComposeApp layer : layers) {
        ComposePlanner planner = new ComposePlanner(layer, node, context);
        steps.addAll(planner.steps(facts.get()));
        if (planner.needsUpdate()) {
          changed.add(planner);
        }
      }
    }
    steps.addAll(ComposeUpdates.of(changed, snapshots));
    return steps;
  }

  private static Stream<ComposeStates> everywhere(Context context) {
    return only(context.cluster().bottomUp()).stream()
        .flatMap(
            layer ->
                context.cluster().nodesOf(layer).stream()
                    .map(node -> new ComposeStates(layer, node, context)));
  }

  @Override
  public List<LayerState> states(Context context) {
    return everywhere(context).map(ComposeStates::state).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return everywhere(context)
        .flatMap(each -> Stream.concat(each.finding().stream(), each.unmanaged().stream()))
        .toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return only(cluster.bottomUp()).stream()
        .filter(layer -> cluster.floatingIp(layer).filter(address -> !address.isIpv4()).isPresent())
        .map(
            layer ->
                Finding.error(Code.COMPOSE_UNSUPPORTED)
                    .at(Location.of(layer.name()))
                    .saw("an IPv6 floating IP", "IPv4")
                    .because(
                        "Docker's networks have only IPv4 by default.",
                        "Use an IPv4 address, or publish on 127.0.0.1 behind a proxy that is a service."))
        .toList();
  }

  /** The ports of the running version stay open until the update has succeeded. */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    return only(context.cluster().bottomUpOn(node)).stream()
        .flatMap(
            layer ->
                published(layer, context)
                    .filter(port -> !port.isLoopback())
                    .flatMap(port -> rules(layer.name().text(), port, context.cluster())))
        .distinct()
        .toList();
  }

  private static Stream<ComposeProject.Published> published(ComposeApp layer, Context context) {
    return Stream.concat(
        layer.project().stream().flatMap(project -> project.ports().stream()),
        context.cluster().nodesOf(layer).stream()
            .flatMap(node -> context.facts(node).stream())
            .flatMap(
                facts -> DeclaredVersion.ports(ComposeFacts.of(layer, facts).settings()).stream()));
  }

  /** A {@code firewall} rule that covers a port decides who may reach it. */
  private static Stream<FirewallPorts> rules(
      String what, ComposeProject.Published port, Cluster cluster) {
    if (!port.isUdp() && port.first() == port.last()) {
      return Stream.of(FirewallPorts.toClients(what, port.first(), cluster));
    }
    FirewallPorts.Transport transport =
        port.isUdp() ? FirewallPorts.Transport.UDP : FirewallPorts.Transport.TCP;
    boolean isDeclared =
        cluster.firewall().stream()
            .flatMap(firewall -> firewall.open().stream())
            .anyMatch(
                rule ->
                    rule.transport() == transport
                        && rule.first() <= port.last()
                        && port.first() <= rule.last());
    return isDeclared
        ? Stream.of()
        : Stream.of(new FirewallPorts(what, transport, port.first(), port.last(), List.of()));
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(new ComposePlanner((ComposeApp) layer, node, context).start());
  }

  @Override
  public Optional<Finding> startObstacle(Layer layer, NodeName node, Context context) {
    return new ComposeStates((ComposeApp) layer, node, context).startObstacle();
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(
        new ComposePlanner((ComposeApp) layer, node, context).stop("the application is running"));
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.mayDestroy(layer) && context.facts(node).isPresent())
        .map(node -> new ComposePlanner((ComposeApp) layer, node, context).forget())
        .toList();
  }

  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    ComposeFiles files = filesOf(layer, cluster);
    return Optional.of(
        new HealthCheck(files.layer().unit(), files.call("check"), files.tolerance()));
  }

  @Override
  public Optional<Layer> snapshotSource(Layer layer, Cluster cluster) {
    return Optional.of(filesOf(layer, cluster).storage());
  }

  @Override
  public Optional<String> files(Layer layer, Context context) {
    return Optional.of(filesOf(layer, context.cluster()).root());
  }

  /** Without a network, a copy cannot reach another application that it depends on. */
  @Override
  public Optional<String> restoreCheck(Layer layer, String copy, Context context) {
    return context.cluster().lowerLayers(layer).stream().anyMatch(Application.class::isInstance)
        ? Optional.empty()
        : Optional.of(filesOf(layer, context.cluster()).call("trial") + " " + copy);
  }

  @Override
  public Optional<RehearsalCommands> rehearsal(
      Layer layer, String copy, NodeName node, Context context) {
    ComposeFiles files = filesOf(layer, context.cluster());
    String check = files.layer().rehearsal().flatMap(Rehearsal::check).orElse("true");
    return Optional.of(
        new RehearsalCommands(
            String.join(" ", files.call("rehearse"), copy, Shell.quote(check)),
            files.call("kill_copy")));
  }
}
