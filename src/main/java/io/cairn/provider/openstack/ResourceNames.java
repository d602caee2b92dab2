package io.cairn.provider.openstack;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.provider.openstack.CloudFacts.Kind;
import java.util.Collection;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The names of the cluster's cloud resources, by which they are found again. */
record ResourceNames(Cluster cluster) {
  private static final String OUTSIDE = "address ";

  /** No cluster, node or network name has a colon, so such names are never another cluster's. */
  private static final String SEPARATOR = ":";

  /** The name of every singleton resource, and the tag of those that support tags. */
  String all() {
    return "cairn-" + cluster.name();
  }

  /**
   * The name of a node's port. The instance itself has the node's name, which becomes its host
   * name.
   */
  String port(NodeName node) {
    return all() + "-" + node;
  }

  /** The name of a secondary network and of its subnet. */
  String network(NetworkName network) {
    return all() + SEPARATOR + network;
  }

  boolean isSecondary(String network) {
    return network.startsWith(all() + SEPARATOR);
  }

  /** The name of a node's port in the cloud network of that name. */
  String port(NodeName node, String network) {
    return port(node) + network.substring(all().length());
  }

  /** The instance's ID as a command substitution: another cluster may have one of that name. */
  String instanceId(NodeName node, Client client) {
    return client.output("port show -f value -c device_id " + port(node));
  }

  String volume(NodeName node, String disk) {
    return port(node) + "-" + disk;
  }

  String rootVolume(NodeName node) {
    return port(node) + SEPARATOR + "root";
  }

  /** The name of the port that reserves a floating IP; no node name looks like an address. */
  String address(String address) {
    return all() + "-" + address;
  }

  /** The floating IP that a port of that name reserves, if any. */
  Optional<String> movingAddress(String port) {
    return Optional.of(port)
        .filter(name -> name.startsWith(all() + "-"))
        .map(name -> name.substring(all().length() + 1))
        .filter(rest -> IpAddress.parse(rest).isPresent());
  }

  /** Whether the file declares a floating IP, or a port still reserves one. */
  boolean hasMovingAddresses(Collection<String> ports) {
    return LayerAddress.all(cluster).findAny().isPresent()
        || ports.stream().anyMatch(port -> movingAddress(port).isPresent());
  }

  /** The description that identifies a layer's OpenStack floating IP, which has no name. */
  static String outside(LayerName layer) {
    return OUTSIDE + layer;
  }

  static boolean isOutside(String description) {
    return description.startsWith(OUTSIDE);
  }

  /**
   * Whether the resource belongs to this cluster. A volume needs both the name's prefix, which
   * another cluster's name may share, and the property, which a volume that is restored from a
   * backup inherits (cinder/backup/driver.py).
   */
  boolean isOwn(Kind kind, JsonNode row) {
    String name = CloudFacts.text(row, "Name");
    boolean isMarked =
        row.path("Properties").path("cairn").asString("").equals(cluster.name().text());
    return switch (kind) {
      case NETWORK, SUBNET -> name.equals(all()) || isSecondary(name);
      case KEY, ROUTER, SECURITY_GROUP, SERVER_GROUP -> name.equals(all());
      case VOLUME -> isMarked && name.startsWith(all() + "-");
      case SERVER -> isMarked;
      case PORT, FLOATING_IP -> row.path("Tags").toString().contains('"' + all() + '"');
    };
  }
}
