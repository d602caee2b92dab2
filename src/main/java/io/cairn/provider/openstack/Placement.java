package io.cairn.provider.openstack;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The compute hosts of the instances. The server group binds only the scheduler: an operator can
 * force a migration, or run Nova without the anti-affinity filter.
 *
 * @param hosts each instance's {@code hostId}, which is equal for a project's instances on one host
 *     (Compute API reference, "Show Server Details"); without those that have no host
 */
record Placement(Cluster cluster, CloudFacts facts, Map<NodeName, String> hosts) {
  Placement {
    hosts = Map.copyOf(hosts);
  }

  /** Queries the hosts, which {@code server list} shows only to administrators. */
  static Placement ask(Cluster cluster, CloudFacts facts, Client client) {
    Map<NodeName, List<String>> queries = new LinkedHashMap<>();
    for (Node node : CloudPlanner.machines(cluster)) {
      facts
          .row(Kind.SERVER, node.name().text())
          .ifPresent(
              row ->
                  queries.put(node.name(), List.of("server", "show", CloudFacts.text(row, "ID"))));
    }
    Map<NodeName, String> hosts = new HashMap<>();
    client
        .askAll(queries)
        .forEach((node, server) -> hosts.put(node, CloudFacts.text(server, "hostId")));
    hosts.values().removeIf(String::isEmpty);
    return new Placement(cluster, facts, hosts);
  }

  List<Finding> findings() {
    Stream<Finding> shared =
        cluster.layers().values().stream()
            .flatMap(
                layer ->
                    replicaSets(layer)
                        .flatMap(this::onOneHost)
                        .map(nodes -> sameHost(layer, nodes)));
    Stream<Finding> outside =
        CloudPlanner.machines(cluster).stream()
            .map(Node::name)
            .filter(this::isOutsideGroup)
            .map(this::notInGroup);
    return Stream.concat(shared, outside).toList();
  }

  private Stream<List<NodeName>> replicaSets(Layer layer) {
    List<NodeName> nodes = cluster.nodesOf(layer);
    return switch (layer) {
      // a stacked resource has the nodes of its lower resource too
      case Drbd resource when cluster.thirdCopyOf(resource).isEmpty() -> Stream.of(nodes);
      case GlusterVolume volume -> nodes.stream().gather(Gatherers.windowFixed(volume.replica()));
      case ExistingLayer _,
          Partition _,
          Raid _,
          Luks _,
          LvmLayer _,
          Drbd _,
          FileSystem _,
          TopLayer _ ->
          Stream.empty();
    };
  }

  private Stream<List<NodeName>> onOneHost(List<NodeName> replicas) {
    return replicas.stream()
        .filter(hosts::containsKey)
        .collect(Collectors.groupingBy(node -> Objects.requireNonNull(hosts.get(node))))
        .values()
        .stream()
        .filter(nodes -> nodes.size() > 1);
  }

  private boolean isOutsideGroup(NodeName node) {
    List<JsonNode> members =
        facts.all(Kind.SERVER_GROUP).stream()
            .flatMap(group -> CloudFacts.each(group.path("Members")).stream())
            .toList();
    return facts
        .row(Kind.SERVER, node.text())
        .filter(row -> !members.contains(row.path("ID")))
        .isPresent();
  }

  private static Finding sameHost(Layer layer, List<NodeName> nodes) {
    LayerName name = layer instanceof GlusterVolume volume ? volume.volume() : layer.name();
    return Finding.warning(Code.CLOUD_SAME_HOST)
        .at(Location.of(name))
        .saw(
            nodes.stream().map(NodeName::text).collect(Collectors.joining(" and "))
                + " on one host",
            "a host for each replica")
        .because(
            "If that host fails, these replicas fail together.",
            "Ask the cloud's operator to migrate one of the instances.");
  }

  private Finding notInGroup(NodeName node) {
    return Finding.warning(Code.CLOUD_NOT_IN_GROUP)
        .at(Location.of(node))
        .saw("not a member of the server group " + new ResourceNames(cluster).all(), "")
        .because(
            "The cloud may move the instance to the host of another node.",
            "An instance joins a group only when it is created: replace it, or ask the cloud's operator to keep it apart.");
  }
}
