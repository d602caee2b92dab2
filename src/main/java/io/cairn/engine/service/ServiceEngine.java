package io.cairn.engine.service;

import io.cairn.contract.Activatable;
import io.cairn.contract.Alerting;
import io.cairn.contract.Context;
import io.cairn.contract.FailbackCheck;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.NodeLifecycle;
import io.cairn.contract.RehearsalCommands;
import io.cairn.contract.Requirements;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.readiness.ReadinessProbe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The engine for services from the distribution's packages. */
public final class ServiceEngine
    implements Activatable, Workload, NodeLifecycle, Monitored, Alerting, FailbackCheck.Source {
  @Override
  public String name() {
    return "service";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Service;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return ServiceRestoreCheck.isOf(service(layer), cluster)
        ? new Requirements(List.of(ServiceRestoreCheck.PACKAGE), List.of())
        : Requirements.NOTHING;
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ServiceGuide(service(layer));
  }

  @Override
  public Optional<Layer> snapshotSource(Layer layer, Cluster cluster) {
    return ServiceUnit.mounts(service(layer), cluster).stream()
        .<Layer>map(mount -> mount)
        .findFirst();
  }

  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    Service service = service(layer);
    return ReadinessProbe.test(service, node, cluster)
        .map(test -> ReadinessProbe.healthCheck(service, test, cluster));
  }

  @Override
  public Optional<String> fingerprint(Layer layer, Cluster cluster) {
    Service service = service(layer);

    return Optional.of(
        "%s\n{\n%s} | sed -n '/^certificate expired /p'"
            .formatted(version(service, cluster), Certificates.probe(service)));
  }

  private static String version(Service service, Cluster cluster) {
    return PostgresqlClusters.appliesTo(service, cluster)
        ? PostgresqlClusters.fingerprint(service, cluster)
        : MajorVersions.fingerprint(service);
  }

  @Override
  public List<FailbackCheck> failbackChecks(List<Layer> moving, NodeName node, Cluster cluster) {
    List<FailbackCheck> checks = new ArrayList<>();
    for (Service service : ServiceProbes.only(moving)) {
      if (ServiceUnit.hasMovingData(service, cluster)) {
        checks.add(
            new FailbackCheck(
                List.of(Code.SERVICE_OTHER_DATABASE, Code.SERVICE_OLDER_VERSION),
                "{\necho '%s starts as'\n%s\n} | paste -s -d ' '"
                    .formatted(service.name(), version(service, cluster))));
      }
      DataSurvey.of(service, cluster).map(DataSurvey::failbackCheck).ifPresent(checks::add);
      PortConflict.failbackCheck(service, node, cluster).ifPresent(checks::add);
    }
    return checks;
  }

  @Override
  public List<Alert> alerts(NodeName node, Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUpOn(node)).stream()
        .flatMap(
            layer ->
                Stream.concat(
                    DataSurvey.of(layer, cluster).map(survey -> survey.alert(node)).stream(),
                    PortConflict.alert(layer, node, cluster).stream()))
        .toList();
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return ServiceProbes.of(cluster, node);
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node -> context.facts(node).map(facts -> on(node, facts, context)).orElse(List.of()));
  }

  private static List<Step> on(NodeName node, NodeFacts facts, Context context) {
    List<Step> steps = new ArrayList<>();
    if (ServiceRestoreCheck.isOn(node, context.cluster())) {
      ServiceRestoreCheck.install(node, facts).ifPresent(steps::add);
    }
    DpkgWrapper.install(node, facts, context.cluster()).ifPresent(steps::add);
    PostgresqlGuard.install(node, facts, context.cluster()).ifPresent(steps::add);
    Set<String> created = new HashSet<>();
    for (Service layer : ServiceProbes.only(context.cluster().bottomUpOn(node))) {
      if (!ServiceFacts.of(layer, facts).missing().isEmpty()) {
        // several services may share an account
        Accounts.of(layer, context).steps(node).stream()
            .filter(step -> created.add(step.id()))
            .forEach(steps::add);
      }
      steps.addAll(new ServicePlanner(layer, node, context).steps(facts));
    }
    return steps;
  }

  @Override
  public List<Step> beforeUpgrade(NodeName node, Context context) {
    return context
        .facts(node)
        .flatMap(facts -> DpkgWrapper.install(node, facts, context.cluster()))
        .stream()
        .toList();
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.mayDestroy(layer) && context.facts(node).isPresent())
        .map(node -> new ServicePlanner(service(layer), node, context).forget())
        .toList();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(
        new ServicePlanner(service(layer), node, context).start("the service does not run"));
  }

  @Override
  public Optional<Finding> startObstacle(Layer layer, NodeName node, Context context) {
    return new PostgresqlClusters(service(layer), context)
        .finding(node)
        .or(() -> new MajorVersions(service(layer), context).finding(node))
        .or(() -> new DataRules(service(layer), context).otherData(node));
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(
        new ServicePlanner(service(layer), node, context).stop("the service is running"));
  }

  @Override
  public Optional<String> restoreCheck(Layer layer, String copy, Context context) {
    return ServiceRestoreCheck.run(service(layer), copy, context.cluster());
  }

  @Override
  public Optional<RehearsalCommands> rehearsal(
      Layer layer, String copy, NodeName node, Context context) {
    return Optional.of(ServiceRestoreCheck.rehearse(service(layer), copy, node, context.cluster()));
  }

  /** The port in {@code ready} is the one that clients use. */
  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    return ServiceProbes.only(context.cluster().bottomUpOn(node)).stream()
        .flatMap(
            layer ->
                layer.port().stream()
                    .map(
                        port ->
                            FirewallPorts.toClients(layer.name().text(), port, context.cluster())))
        .toList();
  }

  @Override
  public List<LayerState> states(Context context) {
    return ServiceProbes.only(context.cluster().bottomUp()).stream()
        .flatMap(layer -> new ServiceStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return ServiceProbes.only(cluster.bottomUp()).stream()
        .flatMap(layer -> new DefaultDirectories(layer, cluster).findings())
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return ServiceProbes.only(context.cluster().bottomUp()).stream()
        .flatMap(
            layer ->
                Stream.of(
                    new ServiceStates(layer, context).findings(),
                    new FileRules(layer, context).findings(),
                    new DataRules(layer, context).findings()))
        .flatMap(List::stream)
        .toList();
  }

  private static Service service(Layer layer) {
    if (layer instanceof Service service) {
      return service;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no service: " + layer.name());
  }
}
