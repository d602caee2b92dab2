package io.cairn.provider.openstack;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The Neutron ports of floating IPs (VIPs). Each address has an unattached port, which reserves it,
 * can have an OpenStack floating IP, and records which addresses Cairn allowed. The instances' own
 * ports allow the address as well (Neutron's manual, "Virtual IPs").
 */
record FloatingIpPorts(Cluster cluster, Provider.OpenStack cloud, CloudFacts facts) {
  private ResourceNames names() {
    return new ResourceNames(cluster);
  }

  private List<CloudNetwork> networks() {
    return new Networks(cluster, cloud, facts).all();
  }

  private List<LayerAddress> layers() {
    return networks().stream().flatMap(network -> layers(network).stream()).toList();
  }

  private List<LayerAddress> layers(CloudNetwork network) {
    return LayerAddress.all(cluster)
        .filter(layer -> network.subnet().contains(layer.address()))
        .toList();
  }

  /** Reserves the addresses, before an instance gets one of them by chance. */
  List<CloudStep> reserve() {
    return networks().stream().flatMap(network -> reserve(network).stream()).toList();
  }

  private List<CloudStep> reserve(CloudNetwork network) {
    List<CloudStep> steps = new ArrayList<>();
    String all = names().all();
    for (LayerAddress layer : layers(network)) {
      String port = names().address(layer.address().toString());
      if (!facts.has(Kind.PORT, port)) {
        steps.add(
            CloudStep.of(
                "Reserve %s for %s".formatted(layer.address(), layer.layer()),
                "port",
                "create",
                "--network",
                network.name(),
                "--fixed-ip",
                "subnet=%s,ip-address=%s".formatted(network.name(), layer.address()),
                "--security-group",
                all,
                "--tag",
                all,
                port));
      }
      if (layer.external()) {
        outside(layer, port).ifPresent(steps::add);
      }
    }
    return steps;
  }

  /** The public address is kept when the internal one changes, since clients know it. */
  private Optional<CloudStep> outside(LayerAddress layer, String port) {
    Optional<JsonNode> has = floating(layer);
    if (has.isEmpty()) {
      return Optional.of(
          CloudStep.of(
              "Give %s a floating IP".formatted(layer.layer()),
              "floating",
              "ip",
              "create",
              "--port",
              port,
              "--description",
              ResourceNames.outside(layer.layer()),
              "--tag",
              names().all(),
              cloud.external().orElseThrow()));
    }
    String leadsTo = CloudFacts.text(has.get(), "Port");
    return facts
            .row(Kind.PORT, port)
            .filter(row -> CloudFacts.text(row, "ID").equals(leadsTo))
            .isPresent()
        ? Optional.empty()
        : Optional.of(
            CloudStep.of(
                "Associate %s with %s"
                    .formatted(CloudFacts.text(has.get(), "Floating IP Address"), layer.address()),
                "floating",
                "ip",
                "set",
                "--port",
                port,
                CloudFacts.text(has.get(), "ID")));
  }

  private Optional<JsonNode> floating(LayerAddress layer) {
    return facts.all(Kind.FLOATING_IP).stream()
        .filter(
            row -> CloudFacts.text(row, "Description").equals(ResourceNames.outside(layer.layer())))
        .findFirst();
  }

  /** The public address of each layer that has one. */
  SequencedMap<LayerName, String> outside() {
    SequencedMap<LayerName, String> outside = new LinkedHashMap<>();
    for (LayerAddress layer : layers()) {
      floating(layer)
          .ifPresent(
              row -> outside.put(layer.layer(), CloudFacts.text(row, "Floating IP Address")));
    }
    return outside;
  }

  /** The allowed-address options for creating a port. */
  List<String> options(CloudNetwork network) {
    return layers(network).stream()
        .flatMap(layer -> Stream.of("--allowed-address", layer.pair()))
        .toList();
  }

  /** Makes an existing port allow the declared addresses. */
  List<CloudStep> allow(Node node, CloudNetwork network) {
    String port = names().port(node.name(), network.name());
    List<CloudStep> steps = new ArrayList<>();
    List<JsonNode> allowed = facts.allowed(port);
    for (LayerAddress layer : layers(network)) {
      if (allowed.stream().noneMatch(layer::isIn)) {
        steps.add(
            CloudStep.of(
                "Allow %s to use %s".formatted(node.name(), layer.address()),
                "port",
                "set",
                "--allowed-address",
                layer.pair(),
                port));
      }
    }
    return steps;
  }

  /** The reserved addresses that the file no longer declares. */
  private Set<String> obsolete() {
    Set<String> wanted =
        layers().stream().map(layer -> layer.address().toString()).collect(Collectors.toSet());
    return facts.all(Kind.PORT).stream()
        .flatMap(row -> names().movingAddress(CloudFacts.text(row, "Name")).stream())
        .filter(address -> !wanted.contains(address))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private List<CloudStep> forbid(Node node, String network) {
    String port = names().port(node.name(), network);
    Set<String> obsolete = obsolete();
    List<CloudStep> steps = new ArrayList<>();
    for (JsonNode pair : facts.allowed(port)) {
      String address = CloudFacts.text(pair, "ip_address");
      if (obsolete.contains(address)) {
        steps.add(
            CloudStep.of(
                "Stop allowing %s to use %s".formatted(node.name(), address),
                "port",
                "unset",
                "--allowed-address",
                "ip-address=%s,mac-address=%s"
                    .formatted(address, CloudFacts.text(pair, "mac_address")),
                port));
      }
    }
    return steps;
  }

  /**
   * Releases the addresses that the file no longer declares, once no instance uses them. The
   * reserving port goes last: it shows which addresses Cairn allowed, as opposed to somebody else.
   */
  List<CloudStep> release() {
    List<CloudStep> steps = new ArrayList<>();
    List<String> networks =
        Stream.concat(Stream.of(names().all()), facts.names(Kind.NETWORK).stream())
            .distinct()
            .toList();
    for (Node node : CloudPlanner.machines(cluster)) {
      networks.forEach(network -> steps.addAll(forbid(node, network)));
    }
    Set<String> wanted =
        layers().stream()
            .filter(LayerAddress::external)
            .map(layer -> ResourceNames.outside(layer.layer()))
            .collect(Collectors.toSet());
    for (JsonNode row : facts.all(Kind.FLOATING_IP)) {
      String layer = CloudFacts.text(row, "Description");
      if (ResourceNames.isOutside(layer) && !wanted.contains(layer)) {
        steps.add(CloudPlanner.giveBack(row));
      }
    }
    for (String address : obsolete()) {
      steps.add(
          CloudStep.of(
              "Release the reserved address " + address,
              "port",
              "delete",
              names().address(address)));
    }
    return steps;
  }
}
