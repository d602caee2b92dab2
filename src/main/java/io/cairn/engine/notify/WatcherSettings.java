package io.cairn.engine.notify;

import io.cairn.contract.Alerting;
import io.cairn.contract.Engines;
import io.cairn.contract.LayerEngine;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.ThinPool;
import io.cairn.graph.Timer;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Tunnel;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.policy.Notify;
import io.cairn.shell.Script;
import io.cairn.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file that tells a node's watcher the receivers, and what to watch. */
record WatcherSettings(Cluster cluster, Notify receivers, NodeName node, Engines engines) {
  static final String PATH = Watcher.HOME + "/settings";

  /** The usage from which a pool is reported, unless it extends itself only later. */
  private static final int POOL_PERCENT = 90;

  /**
   * The time for which a layer may fail, unless its own timeout is longer: a restart needs no
   * alert.
   */
  private static final long WORKLOAD_SECONDS = 120;

  ManagedFile file(List<String> checks) {
    return ManagedFile.whole(
            PATH,
            variable("cluster", cluster.name().text())
                + variable("lab", receivers.isLab() ? " (lab)" : "")
                + variable("self", node.text())
                + variable("webhook", receivers.webhook().orElse(""))
                + variable("mail", receivers.mail().orElse(""))
                + variable("members", words(members().stream()))
                + variable("witness", cluster.policy().witness().map(NodeName::text).orElse(""))
                + variable("layers", words(on(Layer.class).map(layer -> layer.name().text())))
                + variable("checks", String.join(" ", checks))
                + function("each_resource", on(Drbd.class).map(this::resource))
                + function("each_pool", on(ThinPool.class).map(this::pool))
                + function("each_standby", on(TopLayer.class).flatMap(this::standby))
                + function("each_workload", on(TopLayer.class).flatMap(this::workload))
                + (checks.contains("conditions") ? conditions() : ""))
        .withMode("0600");
  }

  /** The script's functions {@code check_NAME} that have something to check on this node. */
  List<String> checks() {
    List<String> checks = new ArrayList<>(List.of("arrays", "smart", "system_space", "workloads"));
    on(Drbd.class).findAny().ifPresent(_ -> checks.addAll(List.of("split_brains", "hung_disks")));
    on(ThinPool.class).findAny().ifPresent(_ -> checks.add("pools"));
    on(Timer.class).findAny().ifPresent(_ -> checks.add("timers"));
    cluster.backup().ifPresent(_ -> checks.add("backups"));
    if (members().contains(node)) {
      checks.addAll(List.of("membership", "bans", "takeovers", "standbys"));
    } else if (on(TopLayer.class).flatMap(this::standby).findAny().isPresent()) {
      checks.add("changes");
    }
    if (!alerts().isEmpty()) {
      checks.add("conditions");
    }
    return checks;
  }

  private List<Alerting.Alert> alerts() {
    return engines
        .implementing(Alerting.class)
        .flatMap(engine -> engine.alerts(node, cluster).stream())
        .toList();
  }

  private String conditions() {
    return Script.resource(WatcherSettings.class, "conditions.sh").text()
        + function("each_condition", alerts().stream().map(WatcherSettings::condition));
  }

  /** The arguments of {@code check_condition}. */
  private static List<String> condition(Alerting.Alert alert) {
    return List.of(
        alert.layer().text(),
        alert.severity(),
        alert.raised().event(),
        alert.raised().title(),
        alert.resolved().event(),
        alert.resolved().title(),
        alert.script(),
        Long.toString(alert.patience().toSeconds()));
  }

  /** The nodes that run Pacemaker. */
  private List<NodeName> members() {
    return cluster.bottomUp().stream()
        .filter(
            layer ->
                layer instanceof Drbd resource && cluster.failover(resource) == Failover.AUTOMATIC)
        .flatMap(layer -> cluster.nodesOf(layer).stream())
        .distinct()
        .toList();
  }

  /** The arguments of the script's {@code select_resource}. */
  private List<String> resource(Drbd resource) {
    List<NodeName> peers =
        cluster.nodesOf(resource).stream()
            .filter(other -> cluster.replicates(resource, node, other))
            .toList();
    return List.of(
        resource.name().text(),
        mode(resource),
        isFirst(resource) ? "first" : "second",
        peers.stream().map(NodeName::text).collect(Collectors.joining("/")),
        words(peers.stream().map(cluster::node).flatMap(this::addresses).distinct()));
  }

  /** The addresses that answer a ping only while the peer is up. */
  private Stream<String> addresses(Node peer) {
    return Stream.concat(
        Stream.of(peer.ssh().host()).filter(this::isOneNode),
        Stream.concat(
                peer.address().stream(),
                cluster.tunnelEnds(peer.name(), node).map(Tunnel.End::address))
            .distinct()
            .map(Object::toString));
  }

  /** False for a gateway or a tunnel that forwards SSH ports. */
  private boolean isOneNode(String host) {
    return !IpAddress.namesLoopback(host)
        && cluster.nodes().values().stream()
                .filter(each -> each.ssh().host().equalsIgnoreCase(host))
                .count()
            == 1;
  }

  private String mode(Drbd resource) {
    if (resource.pair().isPresent()) {
      return "stacked";
    }
    if (cluster.isSingle(resource)) {
      return "single";
    }
    if (resource.isShared()) {
      return "dual";
    }
    return cluster.failover(resource) == Failover.AUTOMATIC ? "automatic" : "manual";
  }

  /** The first end of a stacked resource is its pair. */
  private boolean isFirst(Drbd resource) {
    return resource
        .pair()
        .map(pair -> cluster.nodesOf(cluster.layer(pair.lower())).contains(node))
        .orElseGet(() -> cluster.nodesOf(resource).getFirst().equals(node));
  }

  /** The arguments of the script's {@code check_pool}. */
  private List<String> pool(ThinPool pool) {
    String path =
        DeviceNames.mapped(new LayerName(cluster.below(pool, node).text()), pool.name()).text();
    int percent =
        pool.autoExtend().isOn()
            ? Math.max(POOL_PERCENT, pool.autoExtend().at().value() + 1)
            : POOL_PERCENT;
    return List.of(
        pool.name().text(), path.substring(path.lastIndexOf('/') + 1), Integer.toString(percent));
  }

  /**
   * The arguments of the script's {@code check_workload}; none for a timer, or a layer that yields,
   * and so stops at times.
   */
  private Stream<List<String>> workload(TopLayer layer) {
    if (layer instanceof Timer
        || cluster.downFrom(layer).stream().anyMatch(each -> cluster.yieldsTo(each).isPresent())) {
      return Stream.empty();
    }
    Optional<HealthCheck> check =
        engineOf(layer).flatMap(engine -> engine.healthCheck(layer, node, cluster));
    long seconds =
        Math.max(WORKLOAD_SECONDS, check.map(each -> each.tolerance().toSeconds()).orElse(0L));
    return Units.active(layer, cluster).stream()
        .map(
            unit ->
                List.of(
                    layer.name().text(),
                    unit,
                    cluster.mobility(layer).resource().map(base -> base.name().text()).orElse(""),
                    check
                        .map(HealthCheck::script)
                        .orElseGet(() -> MemberUnits.work(Shell.quote(unit))),
                    Long.toString(seconds)));
  }

  /** The arguments of the script's {@code check_standby} and {@code check_change}. */
  private Stream<List<String>> standby(TopLayer layer) {
    return cluster.mobility(layer).resource().stream()
        .filter(resource -> cluster.nodesOf(resource).size() > 1)
        .flatMap(
            resource ->
                engineOf(layer).flatMap(engine -> engine.fingerprint(layer, cluster)).stream()
                    .map(script -> List.of(layer.name().text(), resource.name().text(), script)));
  }

  private Optional<Monitored> engineOf(Layer layer) {
    return engines
        .implementing(LayerEngine.class)
        .filter(engine -> engine.owns(layer) && engine instanceof Monitored)
        .map(Monitored.class::cast)
        .findFirst();
  }

  private <T extends Layer> Stream<T> on(Class<T> type) {
    return cluster.bottomUpOn(node).stream().filter(type::isInstance).map(type::cast);
  }

  private static String words(Stream<?> values) {
    return values.map(Object::toString).collect(Collectors.joining(" "));
  }

  private static String variable(String name, String value) {
    return name + "=" + Shell.quote(value) + "\n";
  }

  /** A function that calls its argument once with each of these argument lists. */
  private static String function(String name, Stream<List<String>> calls) {
    return calls
        .map(arguments -> "  \"$1\" " + Shell.join(arguments) + "\n")
        .collect(Collectors.joining("", name + "() {\n", "  :\n}\n"));
  }
}
