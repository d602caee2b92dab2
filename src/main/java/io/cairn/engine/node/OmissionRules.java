package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.OmittedUser;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.ComposeApp;
import io.cairn.graph.Drbd;
import io.cairn.graph.Export;
import io.cairn.graph.Service;
import io.cairn.graph.VirtualMachine;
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
    if (units.isEmpty()) {
      return Stream.concat(failbackToNewNode().stream(), replacedMounts()).toList();
    }
    return Stream.of(
            Stream.of(report(units)),
            units.stream().flatMap(unit -> harm(unit).stream()),
            replacedMounts(),
            exportedVolumes())
        .flatMap(findings -> findings)
        .toList();
  }

  private Optional<Finding> harm(InstalledUnit omitted) {
    return splitGroup(omitted)
        .or(() -> movedStorage(omitted))
        .or(() -> movedMount(omitted))
        .or(() -> secondPrimary(omitted))
        .or(() -> successor(omitted));
  }

  /** The declared layer's unit would overwrite that of the omitted file system. */
  private Stream<Finding> replacedMounts() {
    Cluster cluster = context.cluster();
    return context.facts(node).stream()
        .flatMap(facts -> InstalledUnit.on(facts).stream())
        .filter(unit -> unit.kind() == InstalledUnit.Kind.MOUNT && unit.resource().isPresent())
        .filter(
            unit ->
                cluster.bottomUp().stream().noneMatch(layer -> unit.mounts(layer.name().text())))
        .flatMap(
            unit ->
                cluster.bottomUpOn(node).stream()
                    .filter(layer -> Units.active(layer, cluster).equals(Optional.of(unit.name())))
                    .filter(
                        layer ->
                            !cluster
                                .mobility(layer)
                                .resource()
                                .map(this::group)
                                .orElse(List.of())
                                .contains(unit.resource().orElseThrow()))
                    .map(
                        layer ->
                            OmittedLayers.refusal(
                                node, unit, layer.name() + " is declared with its mount point.")));
  }

  /** An iSCSI target is the only export that is directly over a block device. */
  private Stream<Finding> exportedVolumes() {
    Cluster cluster = context.cluster();
    return cluster.bottomUpOn(node).stream()
        .filter(Export.class::isInstance)
        .flatMap(export -> cluster.lowerLayers(export).stream())
        .flatMap(lower -> OmittedUser.of(lower, context).stream())
        .filter(user -> user.node().equals(node))
        .map(user -> user.refusal("An iSCSI initiator would write to the same device."));
  }

  /** A file system with a new mount point has a new unit. */
  private Optional<Finding> movedMount(InstalledUnit omitted) {
    Cluster cluster = context.cluster();
    return omitted.requires().stream()
        .filter(unit -> unit.endsWith(".mount") && !OmittedLayers.on(node, context).hasUnit(unit))
        .filter(
            unit ->
                cluster.bottomUpOn(node).stream()
                    .noneMatch(layer -> Units.active(layer, cluster).equals(Optional.of(unit))))
        .findFirst()
        .map(
            unit ->
                OmittedLayers.refusal(
                    node,
                    omitted,
                    "The layer needs " + unit + ", whose mount point is not declared any more."));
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
        .filter(layer -> layer instanceof Drbd resource && resource.isShared())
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

  private List<String> group(Drbd resource) {
    return context.cluster().groupOf(resource).members().stream()
        .map(member -> member.name().text())
        .toList();
  }

  /**
   * A VM's unit does not name its disk, nor an application's its data: a new one on the same
   * storage may be the same.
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
                (omitted.kind() == InstalledUnit.Kind.VM && layer instanceof VirtualMachine)
                    || (omitted.kind() == InstalledUnit.Kind.COMPOSE && layer instanceof ComposeApp)
                    || (omitted.kind() == InstalledUnit.Kind.SERVICE && layer instanceof Service))
        .filter(layer -> !installed.contains(Units.active(layer, cluster).orElseThrow()))
        .filter(
            layer ->
                Units.below(layer, cluster)
                    .map(omitted.requires()::contains)
                    .orElse(layer instanceof VirtualMachine))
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
                    layer instanceof Drbd resource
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
