package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ReplicationLink;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Manual;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.storage.NearPair;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check for a resource that was created for other nodes than the cluster file now declares. It
 * trusts the resource files on the nodes, because a node that is no longer declared is not
 * surveyed: it may be primary, and keeps connecting with its secret. With two nodes in place of
 * three, writes would also bypass the stacked resource.
 */
record ChangedPeers(Drbd resource, Context context) {

  /** The same finding for both resources of a three-node stack, so that neither is planned. */
  static Optional<Finding> finding(Drbd resource, Context context) {
    Cluster cluster = context.cluster();
    return Stream.of(
            cluster.above(resource).stream(),
            Stream.of(resource),
            resource.pair().map(pair -> cluster.layer(pair.lower())).stream())
        .flatMap(layers -> layers)
        .flatMap(layer -> layer instanceof Drbd drbd ? Stream.of(drbd) : Stream.empty())
        .flatMap(drbd -> new ChangedPeers(drbd, context).finding().stream())
        .findFirst();
  }

  private Optional<Finding> finding() {
    SequencedMap<NodeName, List<ResourceFile.End>> built = new LinkedHashMap<>();
    for (NodeName node : context.cluster().nodesOf(resource)) {
      ends(node).ifPresent(ends -> built.put(node, ends));
    }
    List<NodeName> others =
        built.entrySet().stream()
            .filter(
                entry -> entry.getValue().stream().anyMatch(end -> !isMeant(end, entry.getKey())))
            .map(Map.Entry::getKey)
            .toList();
    return others.isEmpty() ? Optional.empty() : Optional.of(finding(others, built));
  }

  private Optional<List<ResourceFile.End>> ends(NodeName node) {
    return context
        .facts(node)
        .map(DrbdFacts::new)
        .flatMap(facts -> facts.file(DrbdPaths.resource(resource.name())))
        .filter(ResourceFile::isOurs)
        .map(ResourceFile::ends);
  }

  /** Whether this host section of the reader's file matches a node that is declared now. */
  private boolean isMeant(ResourceFile.End end, NodeName reader) {
    List<NodeName> pair =
        resource
            .pair()
            .map(near -> context.cluster().nodesOf(context.cluster().layer(near.lower())))
            .orElse(List.of());
    return context.cluster().nodesOf(resource).stream()
        // each node of the pair names only itself, not its partner, in its file
        .filter(node -> !pair.contains(reader) || !pair.contains(node) || node.equals(reader))
        .filter(node -> is(end, node, pair.contains(node)))
        .anyMatch(node -> end.isOverResource() == pair.contains(node));
  }

  /** A renamed node still has its address. */
  private boolean is(ResourceFile.End end, NodeName node, boolean isOfPair) {
    Optional<IpAddress> address =
        isOfPair
            ? resource.pair().map(NearPair::address)
            : new ReplicationLink(context.cluster(), resource).address(node);
    return end.host().equals(node.text()) || (address.isPresent() && end.address().equals(address));
  }

  private Finding finding(
      List<NodeName> others, SequencedMap<NodeName, List<ResourceFile.End>> built) {
    List<ResourceFile.End> ends = built.values().stream().flatMap(List::stream).toList();
    Set<String> near = hosts(ends.stream().filter(ResourceFile.End::isOverResource));
    Set<String> hosts = new LinkedHashSet<>(near);
    hosts.addAll(hosts(ends.stream()));
    Finding finding =
        Finding.error(Code.DRBD_PEERS_CHANGED)
            .at(
                others.size() == 1
                    ? Location.replica(resource.name(), others.getFirst())
                    : Location.of(resource.name())
                        .named(
                            resource.name()
                                + " on "
                                + listed(others.stream().map(NodeName::text).toList())))
            .saw(
                "the resource file on that node names " + listed(List.copyOf(hosts)),
                listed(context.cluster().nodesOf(resource).stream().map(NodeName::text).toList()));
    if (near.isEmpty() || resource.pair().isPresent()) {
      return finding.because(
          "Cairn does not survey a node that the file omits. That node may be primary, and still is a peer. Nothing was changed.",
          "Put the former nodes back into the file, in this order: "
              + String.join(", ", hosts)
              + ".\nTo move a replica to another node, see "
              + Manual.OTHER_NODE
              + ".");
    }
    String address =
        ends.stream()
            .filter(ResourceFile.End::isOverResource)
            .flatMap(end -> end.address().stream())
            .findFirst()
            .map(found -> ", address: " + found)
            .orElse("");
    return finding.because(
        "On %s the resource is stacked on the pair's resource. Directly on the disk it would bypass the lower resource, and the replicas would diverge unnoticed. Nothing was changed."
            .formatted(listed(List.copyOf(near))),
        "Put the third node back into the layer:\n  nodes: ["
            + String.join(", ", hosts)
            + "]"
            + address
            + "\nTo remove the third replica, see "
            + Manual.WITHOUT_THIRD_COPY
            + ": the layers above it stop for some minutes.");
  }

  private static Set<String> hosts(Stream<ResourceFile.End> ends) {
    return ends.map(ResourceFile.End::host).collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static String listed(List<String> names) {
    return names.size() < 2
        ? String.join("", names)
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }
}
