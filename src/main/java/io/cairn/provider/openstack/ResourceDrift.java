package io.cairn.provider.openstack;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.node.Provider;
import io.cairn.graph.node.VolumeSpec;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The declared settings that existing resources do not have, and that Cairn does not change: that
 * would restart an instance, replace its system, or move its data or its address.
 *
 * @param lookups the cloud's answers to {@link #queries}
 */
record ResourceDrift(
    Cluster cluster, Provider.OpenStack cloud, CloudFacts facts, Map<Lookup, JsonNode> lookups) {
  /**
   * The instance's property with its declared image; clouds rename the images that they replace.
   */
  static final String IMAGE = "cairn-image";

  /** What the listings of the cluster's own resources lack. */
  enum Lookup {
    FLAVORS,
    VOLUME_TYPES,
    EXTERNAL,
    PRIMARY
  }

  ResourceDrift {
    lookups = Map.copyOf(lookups);
  }

  static ResourceDrift ask(
      Cluster cluster, Provider.OpenStack cloud, CloudFacts facts, Client client) {
    return new ResourceDrift(
        cluster,
        cloud,
        facts,
        client.askAll(new ResourceDrift(cluster, cloud, facts, Map.of()).queries()));
  }

  private Map<Lookup, List<String>> queries() {
    Map<Lookup, List<String>> queries = new EnumMap<>(Lookup.class);
    if (facts.all(Kind.SERVER).isEmpty()) {
      return queries;
    }
    queries.put(Lookup.FLAVORS, List.of("flavor", "list"));
    if (volumes().values().stream().anyMatch(volume -> volume.type().isPresent())) {
      queries.put(Lookup.VOLUME_TYPES, List.of("volume", "type", "list"));
    }
    cloud
        .external()
        .ifPresent(_ -> queries.put(Lookup.EXTERNAL, List.of("network", "list", "--external")));
    if (facts.has(Kind.NETWORK, names().all())
        && networks().primary().declared().flatMap(Network::mtu).isPresent()) {
      queries.put(Lookup.PRIMARY, List.of("network", "show", names().all()));
    }
    return queries;
  }

  /** A key of the file with its declared value, and the value that a resource has instead. */
  private record Difference(String resource, String key, String declared, String actual) {
    static Stream<Difference> of(String resource, String key, Object declared, Object actual) {
      return Stream.of(new Difference(resource, key, declared.toString(), actual.toString()))
          .filter(one -> !one.actual().isEmpty() && !one.actual().equals(one.declared()));
    }
  }

  /**
   * One warning for each difference.
   *
   * @param publicKey the text of the declared {@code key}; empty text if the file declares none
   */
  List<Finding> findings(String publicKey) {
    return Stream.of(
            key(publicKey),
            networks().all().stream().flatMap(this::network),
            external(),
            CloudPlanner.machines(cluster).stream().flatMap(this::instance),
            volumes().entrySet().stream()
                .flatMap(volume -> volume(volume.getKey(), volume.getValue())))
        .flatMap(differences -> differences.map(ResourceDrift::finding))
        .toList();
  }

  private static Finding finding(Difference one) {
    return Finding.warning(Code.CLOUD_DIFFERS)
        .at(Location.of(one.resource()))
        .saw(one.key() + " is " + one.actual(), one.declared())
        .because(
            "Cairn applies this key only when it creates the resource.",
            "Declare the actual value, or change the resource with the OpenStack client.");
  }

  private ResourceNames names() {
    return new ResourceNames(cluster);
  }

  private Networks networks() {
    return new Networks(cluster, cloud, facts);
  }

  private JsonNode lookup(Lookup which) {
    return lookups.getOrDefault(which, MissingNode.getInstance());
  }

  /** The name for a declared name or ID. */
  private String nameOf(String declared, Lookup list) {
    return CloudCatalog.matches(declared, lookup(list)).stream()
        .map(row -> CloudFacts.text(row, "Name"))
        .findFirst()
        .orElse(declared);
  }

  private Stream<Difference> key(String publicKey) {
    String name = names().all();
    return facts.row(Kind.KEY, name).stream()
        .flatMap(
            row ->
                KeyFingerprint.of(publicKey).stream()
                    .flatMap(
                        declared ->
                            Difference.of(
                                name, "key", declared, CloudFacts.text(row, "Fingerprint"))));
  }

  private Stream<Difference> network(CloudNetwork network) {
    String name = network.name();
    if (!facts.has(Kind.SUBNET, name)) {
      return Stream.empty();
    }
    Object mtu =
        network.isPrimary() ? lookup(Lookup.PRIMARY).path("mtu").asString("") : facts.mtu(name);
    Stream<Difference> mtus =
        network.declared().flatMap(Network::mtu).stream()
            .flatMap(bytes -> Difference.of(name, "mtu", bytes, mtu));
    return network.isPrimary() ? Stream.concat(primary(network), mtus) : mtus;
  }

  private Stream<Difference> primary(CloudNetwork network) {
    String name = network.name();
    String gateway = CloudFacts.text(facts.row(Kind.SUBNET, name).orElseThrow(), "Gateway");
    String actual = IpAddress.parse(gateway).map(IpAddress::toString).orElse("none");
    return Stream.concat(
        Difference.of(name, "subnet", cloud.subnet().whole(), network.subnet()),
        network.declared().flatMap(Network::gateway).stream()
            .flatMap(declared -> Difference.of(name, "gateway", declared, actual)));
  }

  private Stream<Difference> external() {
    List<String> declared =
        cloud.external().stream()
            .flatMap(name -> CloudCatalog.matches(name, lookup(Lookup.EXTERNAL)).stream())
            .map(row -> CloudFacts.text(row, "ID"))
            .toList();
    return facts.all(Kind.FLOATING_IP).stream()
        .filter(_ -> !facts.all(Kind.SERVER).isEmpty())
        .map(row -> CloudFacts.text(row, "Floating Network"))
        .filter(network -> !declared.contains(network))
        .distinct()
        .flatMap(
            network ->
                Difference.of(names().all(), "external", cloud.external().orElse("none"), network));
  }

  private Stream<Difference> instance(Node node) {
    String name = node.name().text();
    Stream<Difference> addresses =
        networks().all().stream().flatMap(network -> address(node, network));
    return Stream.concat(
        facts.row(Kind.SERVER, name).stream().flatMap(row -> server(node, row)), addresses);
  }

  private Stream<Difference> server(Node node, JsonNode row) {
    String name = node.name().text();
    // the column's name depends on the compute API's microversion
    String flavor = row.path("Flavor Name").asString(CloudFacts.text(row, "Flavor"));
    boolean hasFlavor =
        List.of(flavor, CloudFacts.text(row, "Flavor ID")).contains(cloud.flavorOf(node));
    return Stream.of(
            Difference.of(name, "flavor", nameOf(cloud.flavorOf(node), Lookup.FLAVORS), flavor)
                .filter(_ -> !hasFlavor),
            Difference.of(
                name, "image", cloud.image(), CloudFacts.text(row.path("Properties"), IMAGE)),
            cloud.rootDisk().stream().flatMap(root -> rootDisk(node, root)))
        .flatMap(differences -> differences);
  }

  private Stream<Difference> rootDisk(Node node, VolumeSpec root) {
    String actual =
        facts
            .row(Kind.VOLUME, names().rootVolume(node.name()))
            .map(row -> CloudFacts.text(row, "Size") + "G")
            .orElse("the flavor's disk");
    return Difference.of(
        node.name().text(), "root-disk", Volumes.gibibytes(root.size()) + "G", actual);
  }

  private Stream<Difference> address(Node node, CloudNetwork network) {
    String port = names().port(node.name(), network.name());
    return network.fixedAddress(node).stream()
        .flatMap(
            declared ->
                facts.address(port).flatMap(IpAddress::parse).stream()
                    .flatMap(actual -> Difference.of(port, "address", declared, actual)));
  }

  /** The declared volumes, by their names in the cloud. */
  private Map<String, VolumeSpec> volumes() {
    Map<String, VolumeSpec> volumes = new LinkedHashMap<>();
    for (Node node : CloudPlanner.machines(cluster)) {
      cloud.rootDisk().ifPresent(root -> volumes.put(names().rootVolume(node.name()), root));
      node.machine()
          .orElseThrow()
          .disks()
          .forEach((disk, volume) -> volumes.put(names().volume(node.name(), disk), volume));
    }
    return volumes;
  }

  private Stream<Difference> volume(String name, VolumeSpec volume) {
    String actual =
        facts.row(Kind.VOLUME, name).map(row -> CloudFacts.text(row, "Type")).orElse("");
    return volume.type().stream()
        .flatMap(type -> Difference.of(name, "type", nameOf(type, Lookup.VOLUME_TYPES), actual));
  }
}
