package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.DrbdGrowth;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.engine.drbd.state.DrbdFacts;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ResourceFile;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Manual;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.NearPair;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of a three-node stacked resource as a whole. */
final class StackedResourceRules {
  private StackedResourceRules() {}

  /** The backing devices may grow only while all three replicas are connected. */
  static Optional<Finding> growth(ResourceView view, Context context) {
    DrbdGrowth growth = new DrbdGrowth(view, context);
    if (!DeclaredResources.isPartOfStack(view.declared(), context)
        || view.nodes().stream().noneMatch(growth::isDiskToGrow)
        || !view.seen().stream().allMatch(view::isBroughtUp)) {
      return Optional.empty();
    }
    // the same plan reconnects a StandAlone node
    return view.seen().stream()
        .filter(on -> !on.isConnected() && !on.isStandAlone())
        .findFirst()
        .map(
            on ->
                Finding.error(Code.DRBD_GROWTH_NEEDS_ALL_NODES)
                    .at(Location.replica(view.name(), on.node()))
                    .saw(on.minor().orElseThrow().connectionWord(), "connected")
                    .because(
                        "Its backing device is declared larger. The disks of all three nodes are measured before the resize, and the"
                            + " added space is resynced to each.",
                        "Wait until "
                            + view.peerOf(on.node())
                            + " is connected again, or declare the former size of the backing device."));
  }

  /**
   * The resource was created with two nodes: one node's disk backs {@code r0}, not {@code
   * r0-lower}. The resource file shows this even if the disk is unreadable. Both resources get the
   * finding, so that neither is planned.
   */
  static Optional<Finding> builtWithout(ResourceView view, Context context) {
    return Stream.concat(
            Stream.of(view.declared()),
            context.cluster().above(view.declared()).stream()
                .flatMap(
                    layer -> layer instanceof Drbd resource ? Stream.of(resource) : Stream.empty()))
        .flatMap(upper -> upper.pair().map(pair -> builtWithout(upper, pair, context)).stream())
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<Finding> builtWithout(Drbd upper, NearPair pair, Context context) {
    List<NodeName> pairNodes = context.cluster().nodesOf(context.cluster().layer(pair.lower()));
    List<String> without =
        context.cluster().nodesOf(upper).stream()
            .filter(
                node -> pairNodes.contains(node) && isOverItsOwnDisk(upper.name(), node, context))
            .map(NodeName::text)
            .toList();
    return without.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.error(Code.DRBD_THIRD_REPLICA_NEEDS_LAYER)
                .at(
                    Location.of(upper.name())
                        .named(upper.name() + " on " + String.join(" and ", without)))
                .saw(
                    "an existing two-node resource, directly on a disk",
                    "a new resource, or one with three nodes")
                .because(
                    "With three nodes, the resource would be stacked on "
                        + pair.lower()
                        + ", and the existing resource would have to be renamed on two nodes at once. Nothing was changed.",
                    lines(upper, pair, context.cluster())));
  }

  /** The declarations that add a third node to the existing resource. */
  private static String lines(Drbd upper, NearPair pair, Cluster cluster) {
    Layer lower = cluster.layer(pair.lower());
    List<NodeName> near = cluster.nodesOf(lower);
    NodeName far = DeclaredResources.drNode(upper, pair.lower(), cluster);
    String shared = upper.name() + "-all";
    String above =
        cluster.above(upper).stream()
            .map(
                layer ->
                    "\n  " + layer.name() + ": over: " + shared + " instead of " + upper.name())
            .collect(Collectors.joining());
    return "Keep its declaration as it was, and stack a resource on it that spans all three nodes (%s):"
            .formatted(Manual.THIRD_COPY_LATER)
        + "\n  %s: { type: drbd, over: %s, nodes: [%s, %s] }"
            .formatted(
                upper.name(),
                lower.over().on(near.getFirst()).getFirst().text(),
                near.getFirst(),
                near.getLast())
        + "\n  %s: { type: drbd, over: { %s: %s, %s: %s, %s: %s }, address: %s }"
            .formatted(
                shared,
                near.getFirst(),
                upper.name(),
                near.getLast(),
                upper.name(),
                far,
                upper.over().on(far).getFirst().text(),
                pair.address())
        + above;
  }

  /**
   * Whether the node's file gives the resource a plain disk. On the pair of a three-node resource,
   * every file names a lower resource instead.
   */
  private static boolean isOverItsOwnDisk(LayerName upper, NodeName node, Context context) {
    return context
        .facts(node)
        .map(DrbdFacts::new)
        .flatMap(facts -> facts.file(DrbdPaths.resource(upper)))
        .map(ResourceFile::ends)
        .filter(ends -> ends.stream().noneMatch(ResourceFile.End::isOverResource))
        .filter(ends -> ends.stream().anyMatch(end -> end.host().equals(node.text())))
        .isPresent();
  }
}
