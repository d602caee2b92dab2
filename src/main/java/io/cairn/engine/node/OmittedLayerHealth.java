package io.cairn.engine.node;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.Context;
import io.cairn.engine.Health;
import io.cairn.engine.NodeState;
import io.cairn.engine.OmittedLayers;
import io.cairn.engine.fact.InstalledUnit;
import io.cairn.engine.systemd.MemberUnits;
import io.cairn.engine.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What {@code status} can tell about a node's {@link OmittedLayers} without their declaration. */
record OmittedLayerHealth(NodeName node, Context context) {
  static String probe(NodeName node, Cluster cluster) {
    return Script.resource(OmittedLayerHealth.class, "omitted-probe.sh")
        .with(
            "declared",
            cluster.bottomUpOn(node).stream()
                .flatMap(layer -> Units.active(layer, cluster).stream())
                .collect(Collectors.joining(" ")))
        .with(
            "judge",
            Script.resource(OmittedLayerHealth.class, "omitted-unit-probe.sh")
                .withShell("works", MemberUnits.work("\"$wanted\""))
                .text())
        .text();
  }

  /** Empty unless an omitted layer has a fault. */
  Optional<NodeState> state() {
    return OmittedLayers.on(node, context).units().stream()
        .flatMap(unit -> fault(unit).map(fault -> unit.words() + " " + fault).stream())
        .reduce((one, other) -> one + "; " + other)
        .map(
            seen ->
                new NodeState(
                    node,
                    "omitted layers",
                    Health.DEGRADED,
                    seen,
                    List.of(
                        Finding.warning(Code.NODE_OMITTED_LAYER_DOWN)
                            .at(Location.of(node))
                            .saw(seen, "")
                            .because(
                                "The layer has not been destroyed, so clients may still depend on it.",
                                OmittedLayers.CORRECTION))));
  }

  private Optional<String> fault(InstalledUnit unit) {
    if (OmittedLayers.reports(node, "down", unit, context)) {
      return Optional.of("does not run");
    }
    if (OmittedLayers.reports(node, "unsynced", unit, context)) {
      return Optional.of("has no replica in sync");
    }
    return Optional.of("is active on no node").filter(_ -> isInactiveEverywhere(unit));
  }

  /** A peer that does not answer, or that the file omits too, may have the resource. */
  private boolean isInactiveEverywhere(InstalledUnit unit) {
    List<NodeName> holders =
        context.cluster().nodes().keySet().stream()
            .filter(each -> OmittedLayers.on(each, context).hasUnit(unit.name()))
            .toList();
    return holders.size() > 1
        && holders.stream()
            .allMatch(each -> OmittedLayers.reports(each, "inactive", unit, context));
  }
}
