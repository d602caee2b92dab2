package io.cairn.engine.node;

import io.cairn.contract.Context;
import io.cairn.contract.Engines;
import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.OmittedLayers;
import io.cairn.contract.OmittedUnitReport;
import io.cairn.contract.OmittedUnitReport.Fault;
import io.cairn.contract.fact.InstalledUnit;
import io.cairn.contract.systemd.MemberUnits;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Script;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What {@code status} can tell about a node's {@link OmittedLayers} without their declaration. */
record OmittedLayerHealth(NodeName node, Context context) {
  static String probe(NodeName node, Cluster cluster, Engines engines) {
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
                .withShell(
                    "checks",
                    engines
                        .implementing(OmittedUnitReport.Source.class)
                        .map(engine -> "(\n" + engine.omittedUnitCheck() + "\n)")
                        .collect(Collectors.joining("\n")))
                .text())
        .text();
  }

  /** Empty if each omitted layer has been checked, and has no fault. */
  Optional<NodeState> state() {
    List<InstalledUnit> units = OmittedLayers.on(node, context).units();
    OmittedUnitReport report = OmittedUnitReport.on(node, context);
    return units.stream()
        .flatMap(unit -> fault(unit, report).map(fault -> unit.words() + " " + fault).stream())
        .reduce((one, other) -> one + "; " + other)
        .map(seen -> state(Health.DEGRADED, failed(seen)))
        .or(
            () ->
                report.isIncomplete() && !units.isEmpty()
                    ? Optional.of(state(Health.OK, unchecked()))
                    : Optional.empty());
  }

  private NodeState state(Health health, Finding finding) {
    return new NodeState(node, "omitted layers", health, finding.seen(), List.of(finding));
  }

  private Finding failed(String seen) {
    return Finding.warning(Code.NODE_OMITTED_LAYER_DOWN)
        .at(Location.of(node))
        .saw(seen, "")
        .because(
            "The layer has not been destroyed, so clients may still depend on it.",
            OmittedLayers.CORRECTION);
  }

  private Finding unchecked() {
    return Finding.note(Code.NODE_OMITTED_LAYERS_UNCHECKED)
        .at(Location.of(node))
        .saw("the check did not finish", "")
        .because(
            "The node is slow, or a file system hangs. An omitted layer may have failed unnoticed.",
            OmittedLayers.CORRECTION);
  }

  private Optional<String> fault(InstalledUnit unit, OmittedUnitReport report) {
    if (report.has(Fault.DOWN, unit)) {
      return Optional.of("does not run");
    }
    if (report.has(Fault.UNSYNCED, unit)) {
      return Optional.of("has no replica in sync");
    }
    return report
        .detail(Fault.DAMAGED, unit)
        .map(sentence -> "has a fault: " + sentence)
        .or(() -> Optional.of("is active on no node").filter(_ -> isInactiveEverywhere(unit)));
  }

  /** A peer that does not answer, or that the file omits too, may have the resource. */
  private boolean isInactiveEverywhere(InstalledUnit unit) {
    List<NodeName> holders =
        context.cluster().nodes().keySet().stream()
            .filter(each -> OmittedLayers.on(each, context).hasUnit(unit.name()))
            .toList();
    return holders.size() > 1
        && holders.stream()
            .allMatch(each -> OmittedUnitReport.on(each, context).has(Fault.INACTIVE, unit));
  }
}
