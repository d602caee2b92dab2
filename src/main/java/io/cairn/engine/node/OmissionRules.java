package io.cairn.engine.node;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.engine.OmittedLayers;
import io.cairn.engine.fact.InstalledUnit;
import io.cairn.engine.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The report of a node's {@link OmittedLayers}. */
record OmissionRules(NodeName node, Context context) {
  List<Finding> all() {
    List<InstalledUnit> units = OmittedLayers.on(node, context).units();
    return units.isEmpty()
        ? failbackToNewNode()
        : Stream.concat(
                Stream.of(report(units)),
                units.stream()
                    .flatMap(
                        unit ->
                            splitGroup(unit)
                                .or(() -> movedStorage(unit))
                                .or(() -> secondPrimary(unit))
                                .or(() -> successor(unit))
                                .stream()))
            .toList();
  }

  /** The nodes' own comparison before a failback has no check for a layer that a node never had. */
  private List<Finding> failbackToNewNode() {
    if (!context.cluster().policy().failback()) {
      return List.of();
    }
    return StartNeeds.on(node, context.cluster()).stream()
        .filter(
            each ->
                context
                    .facts(node)
                    .filter(facts -> facts.file(Units.path(each.primaryUnit())).isMissing())
                    .isPresent())
        .flatMap(each -> OmittedLayers.lackedBy(node, each.resource(), context))
        .map(
            unit ->
                OmittedLayers.refusal(
                    node,
                    unit,
                    "This node would not get the layer, and a failback to it would end the layer."))
        .toList();
  }

  private Finding report(List<InstalledUnit> units) {
    return Finding.warning(Code.NODE_OMITTED_LAYERS)
        .at(Location.of(node))
        .saw(units.stream().map(InstalledUnit::words).collect(Collectors.joining(", ")), "")
        .because(
            "These layers keep running and failing over, but 'status' does not run their health checks, and 'apply' does not update them.",
            "If this is an older copy of the cluster file, use the current one. To remove a layer, declare it again, and run 'cairn destroy'.");
  }

  /**
   * The target of the former resource would promote the new one, as when a third replica is added.
   */
  private Optional<Finding> movedStorage(InstalledUnit omitted) {
    Cluster cluster = context.cluster();
    return cluster.bottomUpOn(node).stream()
        .filter(
            layer -> Units.active(layer, cluster).filter(omitted.requires()::contains).isPresent())
        .flatMap(layer -> cluster.mobility(layer).resource().stream())
        .filter(resource -> !group(resource).contains(omitted.resource().orElse("")))
        .findFirst()
        .map(
            resource ->
                OmittedLayers.refusal(
                    node,
                    omitted,
                    "Its storage is declared over "
                        + resource.name()
                        + " now, and its unit would have to change too."));
  }

  /** The target would start the layer on both nodes, which only GFS2, with its DLM, survives. */
  private Optional<Finding> secondPrimary(InstalledUnit omitted) {
    Cluster cluster = context.cluster();
    return cluster.bottomUpOn(node).stream()
        .filter(layer -> layer instanceof Layer.Drbd resource && resource.isShared())
        .filter(
            resource -> omitted.requires().contains(Units.active(resource, cluster).orElseThrow()))
        .filter(_ -> !omitted.requires().contains("dlm.service"))
        .findFirst()
        .map(
            resource ->
                OmittedLayers.refusal(
                    node,
                    omitted,
                    resource.name()
                        + " is declared with two primaries, and two nodes would corrupt the layer."));
  }

  private List<String> group(Layer.Drbd resource) {
    return context.cluster().groupOf(resource).members().stream()
        .map(member -> member.name().text())
        .toList();
  }

  /**
   * A VM's unit does not name its disk, nor a service's its layer: a new one on the same storage
   * may be the same.
   */
  private Optional<Finding> successor(InstalledUnit omitted) {
    Cluster cluster = context.cluster();
    List<String> installed =
        InstalledUnit.on(context.facts(node).orElseThrow()).stream()
            .map(InstalledUnit::name)
            .toList();
    return cluster.bottomUpOn(node).stream()
        .filter(
            layer ->
                (omitted.kind() == InstalledUnit.Kind.VM && layer instanceof Layer.Machine)
                    || (omitted.kind() == InstalledUnit.Kind.SERVICE
                        && layer instanceof Layer.Service))
        .filter(layer -> !installed.contains(Units.active(layer, cluster).orElseThrow()))
        .filter(
            layer ->
                Units.below(layer, cluster)
                    .map(omitted.requires()::contains)
                    .orElse(layer instanceof Layer.Machine))
        .findFirst()
        .map(
            layer ->
                OmittedLayers.refusal(
                    node,
                    omitted,
                    "If "
                        + layer.name()
                        + " is meant to replace that layer, both would run on the same data."));
  }

  /** A service over several DRBD resources is what keeps them on one node. */
  private Optional<Finding> splitGroup(InstalledUnit omitted) {
    Set<String> resources =
        context.facts(node).stream()
            .flatMap(facts -> InstalledUnit.on(facts).stream())
            .filter(unit -> omitted.requires().contains(unit.name()))
            .flatMap(unit -> unit.resource().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    Cluster cluster = context.cluster();
    boolean isSplit =
        cluster.bottomUpOn(node).stream()
            .anyMatch(
                layer ->
                    layer instanceof Layer.Drbd resource
                        && resources.contains(resource.name().text())
                        && !group(resource).containsAll(resources));
    return Optional.of(
            OmittedLayers.refusal(
                node,
                omitted,
                "The layer keeps " + String.join(" and ", resources) + " on the same node."))
        .filter(_ -> isSplit);
  }
}
