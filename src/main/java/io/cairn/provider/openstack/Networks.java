package io.cairn.provider.openstack;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Provider;
import io.cairn.provider.openstack.CloudFacts.Kind;
import io.cairn.provider.openstack.CloudStep.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The planner for the networks, subnets and the router.
 *
 * <p>Only the primary network has DHCP, a gateway and the router, so an instance has one default
 * route. Existing subnets are recognized by their address ranges: a network may be renamed or
 * reordered in the cluster file.
 */
record Networks(Cluster cluster, Provider.OpenStack cloud, CloudFacts facts) {
  private ResourceNames names() {
    return new ResourceNames(cluster);
  }

  /** The primary network, then the secondary ones. */
  List<CloudNetwork> all() {
    return Stream.concat(Stream.of(primary()), secondary().stream()).toList();
  }

  /** The network in which the instances boot; an existing one keeps its subnet. */
  CloudNetwork primary() {
    Subnet subnet = facts.range(names().all()).orElse(cloud.subnet().whole());
    return new CloudNetwork(
        names().all(),
        subnet,
        true,
        cluster.networks().values().stream()
            .filter(network -> network.subnet().overlaps(subnet))
            .findFirst());
  }

  List<CloudNetwork> secondary() {
    return candidates()
        .filter(network -> foreign(network).isEmpty())
        .map(
            network ->
                new CloudNetwork(
                    existing(network).orElse(names().network(network.name())),
                    network.subnet(),
                    false,
                    Optional.of(network)))
        .toList();
  }

  private Stream<Network> candidates() {
    Subnet primary = primary().subnet();
    return cloud.secondary().stream()
        .map(cluster::network)
        .filter(network -> !network.subnet().overlaps(primary));
  }

  private Optional<String> existing(Network network) {
    return facts.names(Kind.SUBNET).stream()
        .filter(name -> facts.range(name).equals(Optional.of(network.subnet())))
        .findFirst();
  }

  /** Somebody else's cloud network, through which an instance is in that subnet already. */
  private Optional<String> foreign(Network network) {
    return facts.all(Kind.SERVER).stream()
        .filter(_ -> existing(network).isEmpty())
        .flatMap(server -> server.path("Networks").properties().stream())
        .filter(attached -> !names().isSecondary(attached.getKey()))
        .filter(attached -> addresses(attached.getValue()).anyMatch(network.subnet()::contains))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  List<Finding> findings() {
    return candidates()
        .flatMap(network -> foreign(network).map(other -> leftAlone(network, other)).stream())
        .toList();
  }

  private static Finding leftAlone(Network network, String other) {
    return Finding.note(Code.CLOUD_FOREIGN_NETWORK)
        .at(Location.of(network.name().text()))
        .saw("an instance is in " + network.subnet() + " through the cloud network " + other, "")
        .because(
            "Cairn creates no second network with that subnet, and no ports in another owner's network.",
            "Attach the ports of new instances yourself.");
  }

  /** Throws {@link CloudFailure} if the file changes the subnet of a secondary network. */
  List<CloudStep> steps() {
    List<CloudStep> steps = new ArrayList<>();
    for (CloudNetwork network : all()) {
      requireUnchanged(network);
      if (!facts.has(Kind.NETWORK, network.name())) {
        steps.add(network(network));
      }
      if (!facts.has(Kind.SUBNET, network.name())) {
        steps.add(subnet(network));
      }
    }
    nameServers().ifPresent(steps::add);
    cloud.external().ifPresent(external -> steps.addAll(router(external)));
    return steps;
  }

  private void requireUnchanged(CloudNetwork network) {
    for (String name : facts.names(Kind.SUBNET)) {
      facts
          .range(name)
          .filter(
              has ->
                  name.equals(network.name())
                      ? !has.equals(network.subnet())
                      : has.overlaps(network.subnet()))
          .ifPresent(
              has -> {
                throw new CloudFailure(
                    "the file declares %s, but the cloud's subnet %s is %s, and a subnet cannot be changed. Declare that subnet, or add a network with another name and range. Nothing was changed."
                        .formatted(network.subnet(), name, has));
              });
    }
  }

  private CloudStep network(CloudNetwork network) {
    List<String> command = new ArrayList<>(List.of("network", "create"));
    network
        .declared()
        .flatMap(Network::mtu)
        .ifPresent(bytes -> command.addAll(List.of("--mtu", bytes.toString())));
    command.addAll(List.of("--tag", names().all(), network.name()));
    String which = network.isPrimary() ? "" : " " + network.declared().orElseThrow().name();
    return new CloudStep("Create the network" + which, command, new Until.Returned());
  }

  private CloudStep subnet(CloudNetwork network) {
    List<String> command =
        new ArrayList<>(List.of("subnet", "create", "--network", network.name()));
    command.addAll(List.of("--subnet-range", network.subnet().toString()));
    if (!network.subnet().address().isIpv4()) {
      command.addAll(List.of("--ip-version", "6"));
    }
    if (network.isPrimary()) {
      network
          .declared()
          .flatMap(Network::gateway)
          .ifPresent(gateway -> command.addAll(List.of("--gateway", gateway.toString())));
      command.addAll(dnsOptions());
    } else {
      command.addAll(List.of("--no-dhcp", "--gateway", "none"));
    }
    command.addAll(List.of("--tag", names().all(), network.name()));
    return new CloudStep("Create the subnet " + network.subnet(), command, new Until.Returned());
  }

  private List<String> dnsOptions() {
    return cloud.dns().stream()
        .flatMap(server -> Stream.of("--dns-nameserver", server.toString()))
        .toList();
  }

  /** Replaces the name servers of the existing primary subnet with the declared ones, if any. */
  private Optional<CloudStep> nameServers() {
    List<String> command = new ArrayList<>(List.of("subnet", "set", "--no-dns-nameservers"));
    command.addAll(dnsOptions());
    command.add(names().all());
    return facts
        .row(Kind.SUBNET, names().all())
        .map(row -> addresses(row.path("Name Servers")).toList())
        .filter(has -> !cloud.dns().isEmpty() && !has.equals(cloud.dns()))
        .map(
            _ ->
                new CloudStep("Set the name servers of the subnet", command, new Until.Returned()));
  }

  private static Stream<IpAddress> addresses(JsonNode array) {
    return CloudFacts.each(array).stream()
        .flatMap(address -> IpAddress.parse(address.asString("")).stream());
  }

  private List<CloudStep> router(String external) {
    String all = names().all();
    List<CloudStep> steps = new ArrayList<>();
    if (!facts.has(Kind.ROUTER, all)) {
      steps.add(
          CloudStep.of(
              "Create a router to " + external,
              "router",
              "create",
              "--external-gateway",
              external,
              "--tag",
              all,
              all));
    }
    if (!facts.isRouted()) {
      steps.add(
          CloudStep.of("Connect the subnet to the router", "router", "add", "subnet", all, all));
    }
    return steps;
  }
}
