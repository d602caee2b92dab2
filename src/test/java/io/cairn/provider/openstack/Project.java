package io.cairn.provider.openstack;

import static io.cairn.shell.Jackson.JSON;

import io.cairn.contract.Stack;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A cluster file, and the cluster's resources in a project, as openstack(1) 6.0 lists them. */
final class Project {
  static final Client CLIENT = new Client("shop");

  private final Cluster cluster;
  private final Map<Kind, Map<String, JsonNode>> rows = new EnumMap<>(Kind.class);
  private final Map<String, JsonNode> shown = new HashMap<>();

  Project(String file) {
    this.cluster = Stack.file(file).context().cluster();
  }

  /** Adds or replaces a resource; its ID is its name after {@code id-}. */
  Project with(Kind kind, String name, Map<String, ?> columns) {
    ObjectNode row = JSON.valueToTree(columns);
    row.put("ID", "id-" + name).put("Name", name);
    rows.computeIfAbsent(kind, _ -> new LinkedHashMap<>()).put(name, row);
    return this;
  }

  Project showing(String name, Map<String, ?> details) {
    shown.put(name, JSON.valueToTree(details));
    return this;
  }

  Project network(String name, String range) {
    return with(Kind.NETWORK, name, Map.of())
        .with(Kind.SUBNET, name, Map.of("Subnet", range))
        .showing(name, Map.of("mtu", 1450));
  }

  /** A port; with an empty owner it is not attached. */
  Project port(String name, String address, String owner) {
    return with(
        Kind.PORT,
        name,
        Map.of(
            "MAC Address",
            "fa:16:3e:00:00:01",
            "Fixed IP Addresses",
            List.of(Map.of("ip_address", address)),
            "Device Owner",
            owner));
  }

  /** An instance of the cluster shop, with its primary port. */
  Project instance(String node, String address) {
    return port("cairn-shop-" + node, address, "compute:nova")
        .with(Kind.SERVER, node, Map.of("Networks", Map.of("cairn-shop", List.of(address))));
  }

  Cluster cluster() {
    return cluster;
  }

  Provider.OpenStack cloud() {
    return (Provider.OpenStack) cluster.provider().orElseThrow();
  }

  CloudFacts facts() {
    return new CloudFacts(rows, false, List.of(), shown);
  }

  Networks networks() {
    return new Networks(cluster, cloud(), facts());
  }

  InstancePorts ports() {
    return new InstancePorts(cluster, cloud(), facts());
  }

  CloudPlanner planner() {
    return new CloudPlanner(cluster, cloud(), facts(), CLIENT);
  }

  /** All steps before the first login, with that image and with flavors that have such a disk. */
  List<CloudStep> steps(Map<String, ?> image, int disk) {
    Map<String, JsonNode> flavors = new HashMap<>();
    for (Node node : cluster.nodes().values()) {
      flavors.put(cloud().flavorOf(node), JSON.valueToTree(Map.of("disk", disk)));
    }
    return planner().steps("key.pub", new BootSource(cloud(), JSON.valueToTree(image), flavors));
  }

  static List<String> commands(List<CloudStep> steps) {
    return steps.stream().map(step -> String.join(" ", Client.shown(step.command()))).toList();
  }

  static List<String> lines(List<Finding> findings) {
    return findings.stream()
        .map(finding -> finding.code() + " " + finding.place() + ": " + finding.seen())
        .toList();
  }
}
