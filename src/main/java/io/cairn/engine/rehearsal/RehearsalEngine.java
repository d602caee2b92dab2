package io.cairn.engine.rehearsal;

import io.cairn.contract.Alerting;
import io.cairn.contract.Context;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.Measured;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Timed;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;

/** The engine for rehearsals; it owns no layer. Findings: {@code REHEARSAL-xx}. */
public final class RehearsalEngine implements Alerting, Measured {
  @Override
  public String name() {
    return "rehearsal";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return RehearsedWorkload.on(node, cluster)
        .map(RehearsalFiles::new)
        .flatMap(
            files ->
                Stream.concat(
                    Stream.of(RehearsalFacts.probe(files), Probe.file(files.script())),
                    files.units().stream().map(Units::path).map(Probe::file)))
        .toList();
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(node -> plan(node, context));
  }

  private static List<Step> plan(NodeName node, Context context) {
    List<RehearsedWorkload> declared = RehearsedWorkload.on(node, context.cluster()).toList();
    return Stream.concat(
            context.facts(node).stream()
                .flatMap(facts -> LayerScripts.REHEARSAL.on(facts).stream())
                .filter(name -> declared.stream().noneMatch(each -> each.name().equals(name)))
                .map(name -> RehearsalPlanner.remove(name, node)),
            declared.stream()
                .flatMap(each -> new RehearsalPlanner(each, node, context).install().stream()))
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return reports(context).flatMap(report -> report.state().stream()).toList();
  }

  @Override
  public List<Measurement> measurements(Context context) {
    return reports(context).flatMap(RehearsalReport::measurements).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return reports(context).flatMap(report -> report.findings().stream()).toList();
  }

  private static Stream<RehearsalReport> reports(Context context) {
    return context.cluster().nodes().keySet().stream()
        .flatMap(
            node ->
                RehearsedWorkload.on(node, context.cluster())
                    .flatMap(each -> RehearsalReport.of(each, node, context).stream()));
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return RehearsedWorkload.declared(cluster)
        .flatMap(
            layer ->
                new RehearsalRequirements(layer, cluster)
                    .unmet().map(it -> unsupported(layer, it)).stream())
        .toList();
  }

  private static Finding unsupported(Timed layer, String wanted) {
    return Finding.error(Code.REHEARSAL_UNSUPPORTED)
        .at(Location.of(layer.name()))
        .saw("'rehearse' for other layers than a rehearsal supports", wanted)
        .because(
            "The standby needs a snapshot of its replica that it can mount beside the real one.",
            "Remove 'rehearse', and test the standby with 'cairn move' or 'cairn drill'.");
  }

  @Override
  public List<Alert> alerts(NodeName node, Cluster cluster) {
    return RehearsedWorkload.on(node, cluster)
        .map(each -> new RehearsalAlerts(new RehearsalFiles(each), node, cluster))
        .flatMap(alerts -> Stream.of(alerts.failed(), alerts.overdue()))
        .toList();
  }
}
