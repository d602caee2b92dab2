package io.cairn.provider.openstack;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.provider.openstack.CloudFacts.Kind;
import io.cairn.provider.openstack.CloudStep.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The planner for the cloud resources that the cluster file declares. */
record CloudPlanner(Cluster cluster, Provider.OpenStack cloud, CloudFacts facts, Client client) {
  private ResourceNames names() {
    return new ResourceNames(cluster);
  }

  /** The nodes that are cloud instances, in file order. */
  static List<Node> machines(Cluster cluster) {
    return cluster.nodes().values().stream().filter(node -> node.machine().isPresent()).toList();
  }

  /**
   * The steps that create the missing resources, in order, without {@link InstancePorts#attach}.
   *
   * @param publicKey the file with the SSH key for the instances
   */
  List<CloudStep> steps(String publicKey, BootSource boot) {
    List<CloudStep> steps = new ArrayList<>();
    String all = names().all();
    if (!facts.has(Kind.KEY, all)) {
      steps.add(
          CloudStep.of(
              "Upload your public key " + publicKey,
              "keypair",
              "create",
              "--public-key",
              publicKey,
              all));
    }
    steps.addAll(new Networks(cluster, cloud, facts).steps());
    steps.addAll(new SecurityGroupRules(cluster, facts).steps());
    if (!facts.has(Kind.SERVER_GROUP, all)) {
      steps.add(
          CloudStep.of(
              "Create an anti-affinity server group",
              "server",
              "group",
              "create",
              "--policy",
              "anti-affinity",
              all));
    }
    Volumes volumes = new Volumes(cluster, facts);
    for (Node node : machines(cluster)) {
      volumes.make(node, steps);
    }
    steps.addAll(new FloatingIpPorts(cluster, cloud, facts).reserve());
    steps.addAll(new InstancePorts(cluster, cloud, facts).steps());
    for (Node node : machines(cluster)) {
      if (!facts.has(Kind.SERVER, node.name().text())) {
        steps.addAll(instance(node, boot));
      }
      publicAddress(node, steps);
    }
    for (Node node : machines(cluster)) {
      volumes.attach(node, client, steps);
    }
    return List.copyOf(steps);
  }

  /**
   * Cairn creates a root volume itself. So Nova does not delete it with the instance, and only
   * {@link #removal} does, like a data volume. One that has outlived its instance is booted again.
   */
  private List<CloudStep> instance(Node node, BootSource boot) {
    String root = names().rootVolume(node.name());
    if (facts.has(Kind.VOLUME, root)) {
      return List.of(start(node, "its existing root volume", List.of("--volume", root), boot));
    }
    return boot.rootVolume(node)
        .map(
            volume ->
                List.of(
                    new Volumes(cluster, facts).root(node, volume, cloud.image()),
                    start(node, cloud.image(), List.of("--volume", root), boot)))
        .orElseGet(
            () -> List.of(start(node, cloud.image(), List.of("--image", cloud.image()), boot)));
  }

  private CloudStep start(Node node, String system, List<String> source, BootSource boot) {
    String all = names().all();
    List<String> command = new ArrayList<>(List.of("server", "create"));
    command.addAll(source);
    command.addAll(List.of("--flavor", cloud.flavorOf(node), "--port", names().port(node.name())));
    command.addAll(List.of("--key-name", all, "--user-data", userData(node.name())));
    command.addAll(
        List.of("--hint", "group=" + client.output("server group show -f value -c id " + all)));
    command.addAll(List.of("--property", "cairn=" + cluster.name()));
    command.addAll(List.of("--property", ResourceDrift.IMAGE + "=" + cloud.image()));
    if (DiskBus.ofImage(boot.image()) == DiskBus.SCSI) {
      command.addAll(List.of("--property", DiskBus.PROPERTY + "=scsi"));
    }
    // the instance is awaited by its id: another cluster may have one of that name
    command.addAll(List.of("--format=value", "--column=id", node.name().text()));
    return new CloudStep(
        "Start %s, %s with %s".formatted(node.name(), cloud.flavorOf(node), system),
        command,
        new Until.Status(Kind.SERVER, node.name().text(), "ACTIVE"));
  }

  /**
   * Nova would lower-case the host name and replace its dots (nova/utils.py, sanitize_hostname),
   * and an image may have cloud-init rewrite /etc/hosts at every boot (cc_update_etc_hosts.py).
   */
  private static String userData(NodeName node) {
    return Client.file(
        "#cloud-config",
        "hostname: \"" + node + '"',
        "fqdn: \"" + node + '"',
        "manage_etc_hosts: false");
  }

  private void publicAddress(Node node, List<CloudStep> steps) {
    String all = names().all();
    String port = names().port(node.name());
    if (cloud.external().isPresent() && facts.floating(port).isEmpty()) {
      steps.add(
          CloudStep.of(
              "Give " + node.name() + " a floating IP",
              "floating",
              "ip",
              "create",
              "--port",
              port,
              "--tag",
              all,
              cloud.external().orElseThrow()));
    }
  }

  /** The steps that delete all of the cluster's resources, from the top down. */
  List<CloudStep> removal() {
    List<CloudStep> steps = new ArrayList<>();
    String all = names().all();
    facts.all(Kind.FLOATING_IP).forEach(row -> steps.add(giveBack(row)));
    remove(Kind.SERVER, "Delete the instance ", steps, "--wait");
    remove(Kind.VOLUME, "Delete the volume ", steps);
    remove(Kind.PORT, "Delete the port of ", steps);
    if (facts.isRouted()) {
      steps.add(
          CloudStep.of(
              "Disconnect the subnet from the router", "router", "remove", "subnet", all, all));
    }
    remove(Kind.ROUTER, "Delete the router ", steps);
    remove(Kind.NETWORK, "Delete the network ", steps);
    remove(Kind.SECURITY_GROUP, "Delete the security group ", steps);
    remove(Kind.SERVER_GROUP, "Delete the server group ", steps);
    remove(Kind.KEY, "Delete the public key ", steps);
    return List.copyOf(steps);
  }

  static CloudStep giveBack(JsonNode floating) {
    return CloudStep.of(
        "Release the floating IP " + CloudFacts.text(floating, "Floating IP Address"),
        "floating",
        "ip",
        "delete",
        CloudFacts.text(floating, "ID"));
  }

  private void remove(Kind kind, String says, List<CloudStep> steps, String... options) {
    facts
        .rows()
        .getOrDefault(kind, Map.of())
        .forEach(
            (name, row) -> {
              if (CloudFacts.text(row, "Status").equals("deleting")) {
                return;
              }
              List<String> command = new ArrayList<>(kind.words());
              command.add("delete");
              command.addAll(List.of(options));
              // keys have no id
              command.add(kind == Kind.KEY ? name : CloudFacts.text(row, "ID"));
              steps.add(new CloudStep(says + name, command, new Until.Returned()));
            });
  }

  /** The nodes whose instances do not exist yet. */
  static List<NodeName> missing(Cluster cluster, CloudFacts facts) {
    return machines(cluster).stream()
        .map(Node::name)
        .filter(node -> !facts.has(Kind.SERVER, node.text()))
        .toList();
  }
}
