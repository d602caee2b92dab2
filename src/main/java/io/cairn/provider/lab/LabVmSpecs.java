package io.cairn.provider.lab;

import io.cairn.graph.Cluster;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NetworkName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.InterfaceName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.net.Subnet;
import io.cairn.graph.node.Bond;
import io.cairn.graph.node.Network;
import io.cairn.graph.node.Node;
import io.cairn.graph.unit.Size;
import io.cairn.provider.lab.local.LabFailure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The specifications of the lab VMs for a cluster's nodes: the hardware that makes each resemble
 * its node.
 */
final class LabVmSpecs {
  /** Enough for Debian, DRBD and a few small containers. */
  static final Size MEMORY = Size.mebibytes(1024);

  private static final Size DISK = Size.mebibytes(2048);
  private static final int SERIAL_BYTES = 20;
  private static final Pattern PARTITION = Pattern.compile("(/dev/disk/by-[a-z]+/.*)-part\\d+");
  private static final String VIRTIO = "/dev/disk/by-id/virtio-";

  private LabVmSpecs() {}

  /** The VMs, in the order of the file. */
  static List<LabVmSpec> of(Cluster cluster) {
    List<Network> networks = networks(cluster);
    Map<NetworkName, NetworkName> segments = segments(networks, cluster);
    List<LabVmSpec> vms = new ArrayList<>();
    for (Node node : cluster.nodes().values()) {
      int number = vms.size();
      List<LabVmSpec.Card> nics = new ArrayList<>();
      for (List<Network> onNic : byNic(networks, node.name())) {
        NetworkName segment = Objects.requireNonNull(segments.get(onNic.getFirst().name()));
        for (InterfaceName name : nicsOf(onNic.getFirst(), node.name())) {
          nics.add(nic(name, onNic, node, new Port(number, segment, nics.size())));
        }
      }
      vms.add(
          new LabVmSpec(
              node.name(),
              number,
              cluster.lab().memory().orElse(MEMORY),
              disks(cluster, node),
              nics));
    }
    return List.copyOf(vms);
  }

  /**
   * The declared networks other than tunnels. Without any, the nodes connect over the SSH
   * addresses, in the smallest subnet of at least the default size that contains them all.
   */
  private static List<Network> networks(Cluster cluster) {
    List<IpAddress> peers =
        cluster.nodes().values().stream()
            .flatMap(
                node ->
                    (cluster.networks().isEmpty() ? node.address() : node.ssh().address()).stream())
            .toList();
    List<Network> wired =
        cluster.networks().values().stream().filter(network -> network.tunnel().isEmpty()).toList();
    if (!wired.isEmpty() || peers.isEmpty()) {
      return wired;
    }
    IpAddress first = peers.getFirst();
    return IntStream.iterate(first.isIpv4() ? 24 : 64, prefix -> prefix > 0, prefix -> prefix - 1)
        .mapToObj(prefix -> new Subnet(first, prefix))
        .filter(subnet -> peers.stream().allMatch(subnet::contains))
        .limit(1)
        .map(
            subnet ->
                new Network(
                    new NetworkName("nodes"),
                    subnet,
                    new InterfaceName("eth0"),
                    Optional.empty(),
                    Optional.empty()))
        .toList();
  }

  /** The node's networks, grouped by NIC. */
  private static Collection<List<Network>> byNic(List<Network> networks, NodeName node) {
    return networks.stream()
        .filter(network -> network.isOn(node))
        .collect(
            Collectors.groupingBy(
                network -> network.deviceOn(node), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** The switch segment of each network. Those that share a NIC on any node are on one segment. */
  private static Map<NetworkName, NetworkName> segments(List<Network> networks, Cluster cluster) {
    Map<NetworkName, NetworkName> segments = new HashMap<>();
    networks.forEach(network -> segments.put(network.name(), network.name()));
    for (NodeName node : cluster.nodes().keySet()) {
      for (List<Network> onNic : byNic(networks, node)) {
        List<NetworkName> joined =
            onNic.stream().map(each -> Objects.requireNonNull(segments.get(each.name()))).toList();
        segments.replaceAll((_, segment) -> joined.contains(segment) ? joined.getFirst() : segment);
      }
    }
    return segments;
  }

  /** The members of the network's bond, or else its NIC. */
  private static List<InterfaceName> nicsOf(Network network, NodeName node) {
    return network.bondOn(node).map(Bond::members).orElse(List.of(network.deviceOn(node)));
  }

  /**
   * The network of the SSH address that an installer leaves on that NIC. An installer configures no
   * VLAN, and only the first member of a bond.
   */
  private static Optional<Network> home(List<Network> networks, Node node, InterfaceName nic) {
    return networks.stream()
        .filter(
            network ->
                network.vlan().isEmpty() && nicsOf(network, node.name()).getFirst().equals(nic))
        .filter(network -> node.ssh().address().filter(network.subnet()::contains).isPresent())
        .findFirst();
  }

  private record Port(int nodeNumber, NetworkName segment, int segmentNumber) {}

  private static LabVmSpec.Card nic(
      InterfaceName name, List<Network> networks, Node node, Port port) {
    Optional<Network> home = home(networks, node, name);
    Optional<IpAddress> reachedBy = node.ssh().address();
    return new LabVmSpec.Card(
        port.segment(),
        port.segmentNumber(),
        name,
        "52:54:01:00:%02x:%02x".formatted(port.nodeNumber(), port.segmentNumber()),
        home.flatMap(network -> reachedBy.map(ip -> new Subnet(ip, network.subnet().prefix()))),
        home.flatMap(Network::gateway));
  }

  private static List<LabVmSpec.Disk> disks(Cluster cluster, Node node) {
    SequencedSet<String> paths = new LinkedHashSet<>();
    for (DevicePath path : cluster.disksOf(node.name()).keySet()) {
      Matcher partition = PARTITION.matcher(path.text());
      paths.add(partition.matches() ? partition.group(1) : path.text());
    }
    List<LabVmSpec.Disk> disks = new ArrayList<>();
    for (String path : paths) {
      disks.add(disk(cluster, path, disks.size()));
    }
    return disks;
  }

  private static LabVmSpec.Disk disk(Cluster cluster, String path, int number) {
    String last = path.substring(path.lastIndexOf('/') + 1);
    String hint = path.startsWith(VIRTIO) ? path.substring(VIRTIO.length()) : last;
    Size size = cluster.lab().disks().getOrDefault(hint, DISK);
    if (path.equals(VIRTIO + "system") || path.equals(VIRTIO + "boot")) {
      throw new LabFailure(
          "The lab's VMs boot from " + path + ". Use another disk name in the cluster file.");
    }
    if (path.startsWith(VIRTIO) && hint.length() <= SERIAL_BYTES) {
      return new LabVmSpec.Disk(hint, size, Optional.empty());
    }
    if (path.startsWith("/dev/vd")) {
      throw new LabFailure(
          "The lab cannot give a disk the name "
              + path
              + ": the kernel assigns such names in the order in which it detects disks. Use a /dev/disk/by-id/... name in the cluster file.");
    }
    return new LabVmSpec.Disk("lab" + number, size, Optional.of(path.substring("/dev/".length())));
  }
}
