package io.cairn.operate;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.contract.timeout.KillReport;
import io.cairn.engine.pacemaker.PacemakerOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import io.cairn.shell.Shell;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The shutdown of the whole cluster. It changes no configuration, so the next boot starts
 * everything.
 *
 * <p>Pacemaker stops on all nodes before Corosync stops on any: a node that lost quorum earlier
 * would be reset by SBD. {@code pcs cluster stop --all} has the same order (pcs/cluster.py,
 * stop_cluster_nodes). All replicas are secondary before the first disconnects, so none is
 * outdated.
 */
public record Shutdown(Context context) {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private Cluster cluster() {
    return context.cluster();
  }

  /** The nodes that are powered off. A witness or backup server may serve others, and stays on. */
  public List<NodeName> nodes() {
    return cluster().nodes().keySet().stream()
        .filter(node -> !cluster().bottomUpOn(node).isEmpty())
        .toList();
  }

  /** Those of {@link #nodes} that answered. */
  public List<NodeName> reachableNodes() {
    return nodes().stream().filter(node -> context.facts(node).isPresent()).toList();
  }

  /** The steps; the last ones end before their nodes go down. */
  public Plan plan() {
    List<NodeName> members =
        reachableNodes().stream().filter(PacemakerOperations.members(cluster())::contains).toList();
    // the standbys first, or Pacemaker would move the resources there
    return Plan.of(members.stream().filter(this::isIdle).map(Shutdown::stopPacemaker).toList())
        .then(
            Plan.of(
                members.stream()
                    .filter(node -> !isIdle(node))
                    .map(Shutdown::stopPacemaker)
                    .toList()))
        .then(Plan.of(reachableNodes().stream().flatMap(this::stopLayers).toList()))
        .then(Plan.of(reachableNodes().stream().map(Shutdown::powerOff).toList()));
  }

  private boolean isIdle(NodeName node) {
    return Recovery.inUse(context, node).isEmpty();
  }

  private static Step stopPacemaker(NodeName node) {
    return step("pacemaker", "stop", node, "Stop Pacemaker and its resources")
        .runs(Command.script(KillReport.around("systemctl stop -- pacemaker.service") + " || exit"))
        // systemd gives up after 30 minutes, without a kill or an error (pacemaker.service,
        // TimeoutStopSec= and SendSIGKILL=)
        .runs(
            Command.script(
                "! pidof -q pacemakerd || { echo 'Pacemaker is still stopping its resources' >&2; exit 1; }"))
        .build();
  }

  /** A busy file system does not stop the shutdown, which then ends its users. */
  private Stream<Step> stopLayers(NodeName node) {
    List<String> units = Units.stoppedAtShutdown(node, cluster());
    return units.isEmpty()
        ? Stream.empty()
        : Stream.of(
            step("node", "stop-layers", node, "Stop the workloads, and demote the DRBD resources")
                .runs(
                    Command.script(
                        KillReport.around(
                            "{ systemctl stop -- " + Shell.join(units) + " || true; }")))
                .build());
  }

  private static Step powerOff(NodeName node) {
    return step("node", "power-off", node, "Power off")
        .runs(
            Command.exec(
                "systemd-run",
                "--quiet",
                "--on-active=2",
                "--timer-property=AccuracySec=1",
                "systemctl",
                "poweroff"))
        .build();
  }

  private static Step.Builder step(String aspect, String verb, NodeName node, String intent) {
    return Step.node(aspect, verb, node)
        .says(intent, "the cluster is shut down")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE);
  }

  /** Waits until no node accepts logins; false at the limit, or after an interruption. */
  public boolean awaitEnd(ClusterConnection site) {
    return reachableNodes().parallelStream()
            .allMatch(
                node ->
                    Drills.await(
                        LIMIT,
                        Duration.ofSeconds(2),
                        () -> site.isStopped() || site.ask(node, "true").isEmpty()))
        && !site.isStopped();
  }
}
