package io.cairn.engine.node;

import io.cairn.contract.Engine;
import io.cairn.contract.Engines;
import io.cairn.contract.LayerEngine;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.Distribution;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Luks;
import io.cairn.graph.Service;
import io.cairn.graph.VirtualMachine;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Tunnel;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.policy.Notify;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The packages and kernel modules that a node needs, by name.
 *
 * @param engines the source of the layers' requirements
 */
public record NodeNeeds(List<Engine> engines) {
  static final String CHRONY = "chrony";

  public NodeNeeds {
    engines = List.copyOf(engines);
  }

  /** The required packages that are not installed. */
  SequencedSet<String> missing(Cluster cluster, NodeName node, NodeFacts facts) {
    SequencedSet<String> packages = packages(cluster, node, Distribution.orDebian(facts.system()));
    if (TimeFacts.read(facts).keeper(facts) instanceof TimeFacts.Keeper.Chrony) {
      packages.add(CHRONY);
    }
    packages.removeIf(facts.system().packages()::containsKey);
    return packages;
  }

  /** The kernel modules that the layers on that node need. */
  public SequencedSet<String> modules(Cluster cluster, NodeName node) {
    SequencedSet<String> modules = new TreeSet<>();
    ofLayers(cluster, node).forEach(needs -> modules.addAll(needs.modules()));
    if (cluster.networks().values().stream()
        .anyMatch(network -> network.isOn(node) && network.bridge().isPresent())) {
      modules.add("bridge");
    }
    if (!cluster.tunnelsOn(node).isEmpty()) {
      modules.addAll(List.of("vxlan", "wireguard"));
    }
    return modules;
  }

  private Stream<Requirements> ofLayers(Cluster cluster, NodeName node) {
    return cluster.bottomUpOn(node).stream()
        .flatMap(
            layer ->
                new Engines(engines)
                    .implementing(LayerEngine.class)
                    .filter(engine -> engine.owns(layer))
                    .map(engine -> engine.requirements(layer, cluster)));
  }

  /** The packages on that distribution, without a time service. */
  public SequencedSet<String> packages(Cluster cluster, NodeName node, Distribution distribution) {
    SequencedSet<String> packages = new TreeSet<>(distribution.basicPackages());
    ofLayers(cluster, node).forEach(needs -> packages.addAll(needs.packages()));
    if (cluster.backup().isPresent() && !cluster.bottomUpOn(node).isEmpty()) {
      packages.addAll(List.of("restic", "openssh-client"));
      // the restore test keeps the copy of an encrypted VM in an ext4 of its own
      if (cluster.bottomUpOn(node).stream()
          .filter(VirtualMachine.class::isInstance)
          .anyMatch(vm -> !Luks.among(cluster.downFrom(vm)).isEmpty())) {
        packages.add("e2fsprogs");
      }
    }
    if (cluster.bottomUpOn(node).stream()
        .anyMatch(
            layer ->
                layer instanceof Drbd resource
                    && cluster.failover(resource) == Failover.AUTOMATIC)) {
      packages.addAll(distribution.clusterPackages());
      cluster.nodes().values().stream()
          .flatMap(each -> each.fencing().devices().stream())
          .forEach(fence -> packages.addAll(distribution.fencePackages(fence.protocol())));
      cluster.policy().witness().ifPresent(_ -> packages.add("corosync-qdevice"));
      if (cluster.node(node).fencing().watchdog()) {
        packages.add("sbd");
      }
    }
    if (cluster.failover() == Failover.AUTOMATIC
        && cluster.policy().witness().equals(Optional.of(node))) {
      packages.add("corosync-qnetd");
    }
    if (!Luks.servedBy(node, cluster).isEmpty()) {
      packages.add("tang-common");
    }
    if (cluster.notifications().flatMap(Notify::webhook).isPresent()
        && !cluster.bottomUpOn(node).isEmpty()) {
      packages.addAll(List.of("wget", "ca-certificates"));
    }
    cluster
        .ups()
        .filter(ups -> ups.shutsDown(node, cluster))
        .ifPresent(_ -> packages.addAll(List.of("nut-client", "procps")));
    cluster
        .ups()
        .filter(ups -> ups.node().equals(node))
        .ifPresent(_ -> packages.addAll(List.of("nut-server", "iputils-ping")));
    if (!cluster.tunnelsOn(node).isEmpty()) {
      packages.add(Tunnel.PACKAGE);
    }
    if (cluster.firewall().isPresent()) {
      packages.add("nftables");
    }
    return packages;
  }

  /** The packages of the node's services, which are installed only when their storage is ready. */
  public static List<String> servicePackages(Cluster cluster, NodeName node) {
    return cluster.bottomUpOn(node).stream()
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .flatMap(service -> service.packages().stream())
        .distinct()
        .toList();
  }
}
