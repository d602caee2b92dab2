package io.cairn.view.explain;

import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.policy.Failover;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** A single failure that is assumed, to predict its effects. */
public sealed interface Fault {
  NodeName node();

  /** Stable, and unique in the cluster, as in {@code link:db1:eth1}. */
  String id();

  /** The part of the node that fails, in a few words. */
  String part();

  /** Completes "If ... fails". */
  String words();

  /** Whether the other nodes may no longer reach the node. A host name may be in any network. */
  default boolean cutsOff(Cluster cluster) {
    List<IpAddress> addresses = cluster.node(node()).addresses();
    return switch (this) {
      case Crash _, Blackout _ -> true;
      case Disk _ -> false;
      case Link link -> addresses.isEmpty() || addresses.stream().anyMatch(link::carries);
    };
  }

  /** A node crashes or loses power; its fence device still answers. */
  record Crash(NodeName node, boolean isWitness) implements Fault {
    @Override
    public String id() {
      return "node:" + node;
    }

    @Override
    public String part() {
      return isWitness ? "witness" : "node";
    }

    @Override
    public String words() {
      return part() + " " + node;
    }
  }

  /** A node fails together with its fence device, as a server and its BMC do in a power cut. */
  record Blackout(NodeName node) implements Fault {
    @Override
    public String id() {
      return "power:" + node;
    }

    @Override
    public String part() {
      return "node and fence device";
    }

    @Override
    public String words() {
      return "node " + node + " with its fence device";
    }
  }

  /** A declared disk fails. */
  record Disk(NodeName node, DevicePath path) implements Fault {
    @Override
    public String id() {
      return "disk:" + node + ":" + path;
    }

    @Override
    public String part() {
      return "disk " + path.text().substring(path.text().lastIndexOf('/') + 1);
    }

    @Override
    public String words() {
      return "disk " + path + " of " + node;
    }
  }

  /**
   * A NIC, its cable or its switch port fails, and so do all networks on it; of a bond, one member.
   */
  record Link(NodeName node, InterfaceName nic, List<Network> networks) implements Fault {
    public Link {
      networks = List.copyOf(networks);
    }

    @Override
    public String id() {
      return "link:" + node + ":" + nic;
    }

    @Override
    public String part() {
      return "link %s (%s)"
          .formatted(
              nic,
              networks.stream()
                  .map(network -> network.name().text())
                  .collect(Collectors.joining(", ")));
    }

    @Override
    public String words() {
      return (isBond() ? "one member of " : "") + part() + " of " + node;
    }

    boolean isBond() {
      return networks.stream()
          .flatMap(network -> network.bondOn(node).stream())
          .anyMatch(bond -> bond.members().size() > 1);
    }

    boolean carries(NetworkName name) {
      return networks.stream().anyMatch(network -> network.name().equals(name));
    }

    boolean carries(IpAddress address) {
      return networks.stream().anyMatch(network -> network.subnet().contains(address));
    }

    /**
     * Whether clients reach the layer over this link. For a service without a floating IP, they are
     * assumed to use the node's SSH address.
     */
    boolean serves(Layer layer, Cluster cluster) {
      return switch (layer) {
        case Vip address ->
            address
                .sites()
                .networkOn(node)
                .map(this::carries)
                .orElseGet(
                    () -> cluster.node(node).ssh().address().filter(this::carries).isPresent());
        case Guest guest -> guest.nics().stream().anyMatch(one -> carries(one.network()));
        case Application service ->
            cluster.floatingIp(service).isEmpty()
                && Neighbors.in(cluster).consumers(service).stream()
                    .noneMatch(Vip.class::isInstance)
                && cluster.node(node).ssh().address().filter(this::carries).isPresent();
        case ExistingLayer _,
            Partition _,
            Raid _,
            Luks _,
            LvmLayer _,
            Drbd _,
            FileSystem _,
            TopLayer _ ->
            false;
      };
    }
  }

  /** The failures of each node, and of its declared disks and links. */
  static List<Fault> allIn(Cluster cluster) {
    List<Fault> faults = new ArrayList<>();
    for (Node declared : cluster.nodes().values()) {
      NodeName node = declared.name();
      faults.add(new Crash(node, cluster.policy().witness().filter(node::equals).isPresent()));
      if (cluster.failover() == Failover.AUTOMATIC && !declared.fencing().devices().isEmpty()) {
        faults.add(new Blackout(node));
      }
      cluster.disksOf(node).keySet().forEach(path -> faults.add(new Disk(node, path)));
      cluster.networks().values().stream()
          .filter(network -> hasLink(declared, network, cluster))
          .collect(
              Collectors.groupingBy(
                  network -> carrier(network, node, cluster).deviceOn(node),
                  LinkedHashMap::new,
                  Collectors.toList()))
          .forEach((nic, networks) -> faults.add(new Link(node, nic, networks)));
    }
    return faults;
  }

  /**
   * A network that names no nodes counts as being on all of them. A node without layers, such as a
   * witness, uses only the networks of its addresses; a host name may be in any network.
   */
  private static boolean hasLink(Node node, Network network, Cluster cluster) {
    return network.isOn(node.name())
        && (!network.devices().isEmpty()
            || !cluster.bottomUpOn(node.name()).isEmpty()
            || node.addresses().isEmpty()
            || node.addresses().stream().anyMatch(network.subnet()::contains));
  }

  /** A tunnel fails with the network of its endpoint, if that is declared. */
  private static Network carrier(Network network, NodeName node, Cluster cluster) {
    return network
        .tunnel()
        .flatMap(tunnel -> tunnel.end(node))
        .flatMap(
            end ->
                cluster.networks().values().stream()
                    .filter(other -> other.isOn(node) && other.subnet().contains(end.endpoint()))
                    .findFirst())
        .orElse(network);
  }
}
