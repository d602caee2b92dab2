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
import io.cairn.graph.Service;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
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
    return RehearsedService.on(node, cluster)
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
    List<RehearsedService> declared = RehearsedService.on(node, context.cluster()).toList();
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
                RehearsedService.on(node, context.cluster())
                    .flatMap(each -> RehearsalReport.of(each, node, context).stream()));
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return RehearsedService.declared(cluster)
        .flatMap(
            layer ->
                RehearsedService.lack(layer, cluster).map(it -> unsupported(layer, it)).stream())
        .toList();
  }

  private static Finding unsupported(Service layer, String wanted) {
    return Finding.error(Code.REHEARSAL_UNSUPPORTED)
        .at(Location.of(layer.name()))
        .saw("'rehearse' for a service with other layers below it", wanted)
        .because(
            "The standby needs a snapshot of its replica that it can mount beside the real one.",
            "Remove 'rehearse', and test the standby with 'cairn move' or 'cairn drill'.");
  }

  /** The alert leaves out the service's log, which may contain data. */
  @Override
  public List<Alert> alerts(NodeName node, Cluster cluster) {
    return RehearsedService.on(node, cluster)
        .map(RehearsalFiles::new)
        .map(
            files ->
                new Alert(
                    files.service().name(),
                    "warning",
                    new Notice(
                        "rehearsal-failed",
                        "A copy of " + files.service().name() + " has failed on " + node),
                    new Notice(
                        "rehearsal-passed",
                        files.service().name() + " works on " + node + " again"),
                    "[ ! -e %s.failed ] || systemctl --quiet is-active %s || echo 'The service would probably fail there after a failover.'"
                        .formatted(files.records(), files.primaryUnit(cluster)),
                    Duration.ZERO))
        .toList();
  }
}
