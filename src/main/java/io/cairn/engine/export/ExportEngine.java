package io.cairn.engine.export;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.Workload;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.readiness.HealthCheck;
import io.cairn.contract.readiness.Monitored;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.FirewallPorts;
import io.cairn.graph.Layer;
import io.cairn.graph.Readiness;
import io.cairn.graph.Share;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for NFS exports, SMB shares and iSCSI targets. */
public final class ExportEngine implements Activatable, Workload, Monitored {

  @Override
  public String name() {
    return "export";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Export;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return ExportServer.of(layer, cluster).protocol().requirements();
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ExportGuide((Export) layer, ExportServer.of(layer, cluster));
  }

  @Override
  public Optional<Layer> snapshotSource(Layer layer, Cluster cluster) {
    return Optional.of(ExportServer.of(layer, cluster).storage((Export) layer));
  }

  @Override
  public Optional<String> restoreCheck(Layer layer, String copy, Context context) {
    return Optional.empty();
  }

  /** An initiator would log in again, and write its cached blocks over the restored ones. */
  @Override
  public Optional<String> restoreObstacle(Layer layer, Context context) {
    return facts(layer, context)
        .flatMap(facts -> facts.initiators(layer.name()).stream())
        .findFirst()
        .map(
            initiator ->
                "%s is logged in to %s, and would corrupt the restored disk."
                    .formatted(initiator, layer.name()));
  }

  /**
   * An NFS file handle names an inode, and stays valid if the file leaves the exported directory
   * (exports(5), no_subtree_check). The client would continue to write to the replaced file.
   */
  @Override
  public Optional<String> swapObstacle(Layer layer, Context context) {
    return facts(layer, context)
        .flatMap(facts -> facts.nfsClients().stream())
        .findFirst()
        .map(
            client ->
                ("%s is connected to the NFS server of %s, and its writes to open files would be"
                        + " lost. Unmount the exports on all clients first.")
                    .formatted(client, layer.name()));
  }

  private static Stream<ExportFacts> facts(Layer layer, Context context) {
    ExportServer server = ExportServer.of(layer, context.cluster());
    return server.nodes().stream()
        .flatMap(node -> context.facts(node).stream())
        .map(facts -> ExportFacts.of(server, facts));
  }

  @Override
  public Optional<HealthCheck> healthCheck(Layer layer, NodeName node, Cluster cluster) {
    ExportServer server = ExportServer.of(layer, cluster);
    return Optional.of(server)
        .filter(_ -> server.first().equals(layer))
        .map(
            _ ->
                new HealthCheck(
                    server.unit(), server.protocol().check(), Readiness.DEFAULT_TIMEOUT));
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return ExportServer.on(node, cluster).stream()
        .flatMap(server -> ExportFacts.probes(server).stream())
        .toList();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps =
        new ArrayList<>(context.onEachNode(node -> ObsoleteServers.steps(node, context)));
    for (ExportServer server : ExportServer.all(context.cluster())) {
      for (NodeName node : server.nodes()) {
        context
            .facts(node)
            .ifPresent(
                facts -> steps.addAll(new ExportPlanner(server, node, context).steps(facts)));
      }
    }
    return steps;
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(planner(layer, node, context).start((Export) layer));
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(planner(layer, node, context).stop((Export) layer, "it is running"));
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(_ -> context.mayDestroy(layer))
        .flatMap(
            node ->
                context.facts(node).stream()
                    .map(facts -> planner(layer, node, context).forget((Export) layer, facts)))
        .toList();
  }

  private static ExportPlanner planner(Layer layer, NodeName node, Context context) {
    return new ExportPlanner(ExportServer.of(layer, context.cluster()), node, context);
  }

  @Override
  public List<FirewallPorts> ports(NodeName node, Context context) {
    return ExportServer.on(node, context.cluster()).stream()
        .flatMap(server -> server.exports().stream())
        .flatMap(export -> ports(export, context.cluster()))
        .toList();
  }

  /** The other nodes act as clients during a drill. */
  private static Stream<FirewallPorts> ports(Export export, Cluster cluster) {
    String name = export.name().text();
    int port = export.share().port();
    FirewallPorts.Transport tcp = FirewallPorts.Transport.TCP;
    return export.share() instanceof Share.Nfs nfs
        ? Stream.of(
                NfsVersion3.ports(export.name(), nfs),
                nfs.clients().stream()
                    .map(client -> new FirewallPorts(name, tcp, port, port, List.of(client))),
                Stream.of(
                    FirewallPorts.toNodes(name, tcp, port, port, cluster.nodesOf(export), cluster)))
            .flatMap(ports -> ports)
        : Stream.of(FirewallPorts.toClients(name, port, cluster));
  }

  @Override
  public List<LayerState> states(Context context) {
    return ExportServer.all(context.cluster()).stream()
        .flatMap(server -> new ExportStates(server, context).all().stream())
        .toList();
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return Stream.concat(
            ExportRules.sharedFileSystems(cluster).stream(),
            ExportServer.all(cluster).stream()
                .flatMap(
                    server ->
                        Stream.concat(
                            ExportRules.outsideRoot(server), LostWrites.findings(server))))
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return ExportServer.all(context.cluster()).stream()
        .flatMap(server -> new ExportStates(server, context).findings().stream())
        .toList();
  }
}
