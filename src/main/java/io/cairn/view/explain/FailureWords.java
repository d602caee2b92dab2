package io.cairn.view.explain;

import io.cairn.contract.LayerGuide;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.Mobility;
import io.cairn.graph.Timed;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The sentences that describe the failure of a layer or of its node. */
record FailureWords(Layer layer, LayerGuide guide, Cluster cluster) {

  List<String> sentences() {
    List<String> sentences = new ArrayList<>(guide.failure());
    sentences.addAll(followed());
    sentences.add(node());
    if (layer instanceof Timed workload) {
      sentences.addAll(new TimeoutWords(workload, cluster).sentences());
    }
    return sentences;
  }

  /** The impact on the layers over it; nodes with the same impact are described once. */
  private List<String> followed() {
    Map<FailureImpact, List<NodeName>> nodes =
        cluster.nodesOf(layer).stream()
            .collect(
                Collectors.groupingBy(
                    node -> FailureImpact.of(layer, node, cluster),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> sentences = new ArrayList<>();
    nodes.forEach(
        (effects, on) -> {
          String where = nodes.size() == 1 ? "" : " on " + joined(on);
          if (!effects.fails().isEmpty()) {
            sentences.add(
                "If this layer fails"
                    + where
                    + ", the layers over it on that node fail too: "
                    + FailureImpact.names(effects.fails())
                    + ".");
          } else if (effects.holds().isEmpty() && effects.uncached().isEmpty()) {
            sentences.add("No layer depends on this one" + where + ".");
          }
          if (!effects.uncached().isEmpty()) {
            sentences.add(
                FailureImpact.names(effects.uncached())
                    + " has its cache here: it loses no data, and is usable again once the cache is detached (lvconvert --uncache).");
          }
          effects.holds().forEach(held -> sentences.add(held(held) + "."));
        });
    return sentences;
  }

  private String held(Layer held) {
    return held instanceof Drbd drbd
        ? drbd.name()
            + " continues on the replica of another node ("
            + joined(cluster.nodesOf(drbd))
            + "), and so do the layers over "
            + drbd.name()
        : held.name()
            + " continues on its other "
            + (held instanceof GlusterVolume ? "bricks" : "members")
            + ", and so do the layers over it";
  }

  private String node() {
    return switch (cluster.mobility(layer)) {
      case Mobility.Fixed _ ->
          "If its node fails, the layer is unavailable until the node is back"
              + (isUsedByReplica() ? "; its data is replicated to the other nodes." : ".");
      case Mobility.MovesWith(var base) -> taken(base, joined(cluster.nodesOf(base)));
      case Mobility.Shared _ when layer instanceof Vip && cluster.isWithoutStorage(layer) ->
          "If its node fails, keepalived moves the address to another of %s, in both failover modes."
              .formatted(joined(cluster.nodesOf(layer)));
      case Mobility.Shared(var base) ->
          "The layer is active on %s. If one of them fails, %s."
              .formatted(
                  joined(cluster.nodesOf(layer)),
                  base.isPresent()
                      ? "the other one waits until the failed node is fenced, then continues"
                      : "the others continue");
    };
  }

  private String taken(Drbd base, String nodes) {
    if (cluster.isSingle(base)) {
      return "If "
          + nodes
          + " fails, the layer is unavailable until that node is back: "
          + base.name()
          + " has no peer yet.";
    }
    if (cluster.failover() != cluster.failover(base)) {
      return "Failover between %s is automatic, and includes all layers over %s. If both fail, run `cairn failover %s %s`."
          .formatted(
              joined(cluster.nodesOf(cluster.lowestOf(base))),
              base.name(),
              layer.name(),
              cluster.nodesOf(base).getLast());
    }
    return cluster.failover() == Failover.AUTOMATIC
        ? "If the active node fails, the survivor of %s fences it and takes over all layers over %s."
            .formatted(nodes, base.name())
        : "If the active node fails, there is no automatic failover: `cairn failover %s NODE` activates the layer on the survivor of %s, with all layers over %s."
            .formatted(layer.name(), nodes, base.name());
  }

  /** Whether a layer over it is replicated to other nodes. */
  private boolean isUsedByReplica() {
    return cluster.upFrom(layer).stream()
        .anyMatch(above -> above instanceof Drbd resource && !cluster.isSingle(resource));
  }

  static String joined(List<NodeName> nodes) {
    return nodes.stream().map(NodeName::text).collect(Collectors.joining(", "));
  }
}
