package io.cairn.engine.gluster;

import io.cairn.contract.Context;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.graph.Cluster;
import io.cairn.graph.FileSystem;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.HostNames;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.shell.Shell;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The bricks of a volume: on each of its nodes a directory below the mount point of the file
 * system. If that is not mounted, the directory is missing, so nothing is written to the root file
 * system.
 */
record Bricks(GlusterVolume volume, Cluster cluster) {
  List<NodeName> nodes() {
    return cluster.nodesOf(volume);
  }

  FileSystem fileSystem() {
    return cluster.lowerLayers(volume).stream()
        .filter(FileSystem.class::isInstance)
        .map(FileSystem.class::cast)
        .findFirst()
        .orElseThrow();
  }

  String directory() {
    return fileSystem().mount() + "/" + volume.volume();
  }

  /** The node's brick in GlusterFS notation. */
  String of(NodeName node) {
    return host(node) + ":" + directory();
  }

  /**
   * The name by which GlusterFS knows the server. A probed peer records the name that a reverse
   * lookup gives for the probing server (glusterd-utils.c, {@code glusterd_remote_hostname_get}).
   */
  String host(NodeName node) {
    return volume
        .network()
        .map(
            network ->
                HostNames.of(cluster).canonical(cluster.node(node), cluster.network(network)))
        .orElse(node.text());
  }

  /** The server's names in /etc/hosts, except {@link #host}. */
  Stream<String> otherNames(NodeName node) {
    HostNames names = HostNames.of(cluster);
    return Stream.concat(
            Stream.of(node.text()),
            cluster.networks().values().stream().map(network -> names.alias(node, network)))
        .filter(name -> !name.equals(host(node)) && !isOtherNode(name, node));
  }

  private boolean isOtherNode(String name, NodeName node) {
    return !name.equals(node.text())
        && NodeName.isValid(name)
        && cluster.nodes().containsKey(new NodeName(name));
  }

  /** In the order of the file; the bricks of one replica set are adjacent. */
  List<String> all() {
    return nodes().stream().map(this::of).toList();
  }

  /** The change from the volume's current bricks to these. */
  BrickChange change(VolumeFacts seen) {
    return BrickChange.between(
        seen.bricks(), seen.replicaCount().orElse(volume.replica()), all(), volume.replica());
  }

  /** The nodes of the cluster that currently have a brick, whose files may have to migrate. */
  List<NodeName> holding(Context context) {
    return context.cluster().nodesOf(volume).stream()
        .flatMap(node -> context.facts(node).stream())
        .map(facts -> VolumeFacts.of(volume, facts))
        .filter(VolumeFacts::isMade)
        .findFirst()
        .map(VolumeFacts::bricks)
        .map(
            there ->
                cluster.nodes().keySet().stream().filter(node -> there.contains(of(node))).toList())
        .orElse(List.of());
  }

  /** Whether another node has the data of that node's brick; an arbiter does not count. */
  boolean areElsewhere(NodeName node, Context context) {
    int size = volume.replica();
    int from = nodes().indexOf(node) / size * size;
    return nodes().subList(from, from + size).stream()
        .filter(other -> !other.equals(node))
        .anyMatch(
            other ->
                context
                    .facts(other)
                    .map(facts -> VolumeFacts.of(volume, facts))
                    .filter(seen -> seen.isFilled() && !isArbiter(other, seen))
                    .isPresent());
  }

  /**
   * Uses the volume's own brick list if the node has one, since the file's order may have changed.
   */
  private boolean isArbiter(NodeName node, VolumeFacts seen) {
    return seen.isMade()
        ? seen.arbiters().contains(of(node))
        : volume.isArbitrated() && nodes().indexOf(node) % 3 == 2;
  }

  Guard isMounted(NodeName node, Context context) {
    return Guard.isMounted(
        fileSystem().mount(), context.device(fileSystem().over().on(node).getFirst(), node));
  }

  Guard isEmpty() {
    return Guard.that(
        directory() + " is empty, or does not exist",
        "[ -z \"$(ls -A -- %s 2> /dev/null)\" ]".formatted(Shell.quote(directory())));
  }

  /** The volume's brick nodes and clients. */
  SequencedSet<NodeName> talking() {
    SequencedSet<NodeName> nodes = new LinkedHashSet<>(nodes());
    nodes.addAll(volume.clients());
    return nodes;
  }

  /** Holds once all brick nodes and clients resolve and admit each other. */
  List<Condition> areReachable() {
    return talking().stream()
        .flatMap(node -> Stream.of(NodeCondition.HOSTS.on(node), NodeCondition.NETWORK.on(node)))
        .toList();
  }

  /**
   * The hosts that may mount the volume, with all their possible source addresses. Brick nodes are
   * included, because they access it for self-heal (gluster(8), {@code auth.allow}). A brick
   * resolves a listed host name when a client connects (xlators/protocol/auth/addr/src/addr.c).
   */
  String allowed() {
    List<String> addresses =
        talking().stream()
            .map(cluster::node)
            .flatMap(node -> node.addresses().stream())
            .map(IpAddress::toString)
            .distinct()
            .sorted()
            .toList();
    Stream<String> names =
        volume.clients().stream()
            .map(client -> cluster.node(client).ssh())
            .filter(ssh -> ssh.address().isEmpty())
            .map(ssh -> ssh.host())
            // 'volume set' refuses other aliases of ssh_config
            .filter(host -> host.matches("[A-Za-z0-9.-]+"));
    return Stream.of(Stream.of("127.0.0.1"), addresses.stream(), names)
        .flatMap(hosts -> hosts)
        .collect(Collectors.joining(","));
  }
}
