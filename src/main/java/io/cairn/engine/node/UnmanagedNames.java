package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The nodes whose own name Cairn leaves to DNS, or to the administrator's line in /etc/hosts. The
 * cluster file has only their replication address, where clients could not reach a program that
 * binds to the name.
 *
 * <p>A name that some node has in Cairn's block stays managed, since services may rely on it. So do
 * all names with GlusterFS, which identifies its peers by name and admits them by address.
 */
record UnmanagedNames(Set<NodeName> nodes) {
  static final UnmanagedNames NONE = new UnmanagedNames(Set.of());

  UnmanagedNames {
    nodes = Set.copyOf(nodes);
  }

  static UnmanagedNames of(Context context) {
    return context.derived().of(UnmanagedNames.class, "", () -> find(context));
  }

  static boolean hasOnlyReplicationAddress(Node node) {
    return node.machine().isEmpty() && node.ssh().address().isEmpty() && node.address().isPresent();
  }

  private static UnmanagedNames find(Context context) {
    Cluster cluster = context.cluster();
    List<NodeName> candidates =
        cluster.nodes().values().stream()
            .filter(UnmanagedNames::hasOnlyReplicationAddress)
            .map(Node::name)
            .toList();
    if (candidates.isEmpty()
        || cluster.bottomUp().stream().anyMatch(GlusterVolume.class::isInstance)) {
      return NONE;
    }
    Set<String> managed =
        cluster.nodes().keySet().stream()
            .flatMap(node -> context.facts(node).stream())
            .flatMap(facts -> facts.file(NodeProbes.HOSTS).found().stream())
            .flatMap(text -> HostsFile.parse(text).managed().keySet().stream())
            .collect(Collectors.toSet());
    return new UnmanagedNames(
        candidates.stream()
            .filter(node -> !managed.contains(node.text()))
            .collect(Collectors.toSet()));
  }

  boolean contains(NodeName node) {
    return nodes.contains(node);
  }
}
