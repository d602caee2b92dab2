package io.cairn.engine.backup;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Measured;
import io.cairn.contract.NodeState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Backup;
import io.cairn.graph.policy.BackupSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The engine for backups; it owns no layer. Findings: {@code BACKUP-xx}. */
public final class BackupEngine implements Engine, Measured {
  @Override
  public String name() {
    return "backup";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return cluster
        .backup()
        .map(
            backup -> {
              List<Probe> probes = new ArrayList<>();
              for (BackupItem item : BackupPlanner.on(node, cluster, backup)) {
                BackupUnits.paths(item.name()).forEach(path -> probes.add(Probe.file(path)));
              }
              if (!probes.isEmpty()) {
                probes.add(BackupFacts.PROBE);
                probes.add(BackupScript.file().probe());
                probes.add(Probe.file(BackupPlanner.SETTINGS));
                probes.add(Probe.file(BackupPlanner.CLUSTER_FILE));
                if (!backup.hostKeys().isEmpty()) {
                  probes.add(Probe.file(BackupPlanner.PINNED_HOSTS));
                }
              }
              return List.copyOf(probes);
            })
        .orElse(List.of());
  }

  @Override
  public Optional<Engine> forFailover() {
    return Optional.empty();
  }

  @Override
  public List<Step> plan(Context context) {
    return context
        .cluster()
        .backup()
        .map(backup -> new BackupPlanner(context, backup).steps())
        .orElse(List.of());
  }

  @Override
  public List<Measurement> measurements(Context context) {
    return context
        .cluster()
        .backup()
        .map(backup -> new BackupRules(context, backup).measurements())
        .orElse(List.of());
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return context
        .cluster()
        .backup()
        .map(backup -> new BackupRules(context, backup).states())
        .orElse(List.of());
  }

  @Override
  public List<Finding> check(Cluster cluster) {
    return cluster.backup().stream()
        .flatMap(
            backup ->
                Stream.concat(
                    BackupRules.declared(cluster, backup).stream(),
                    SeparateBackups.findings(cluster, backup)))
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return context
        .cluster()
        .backup()
        .map(backup -> new BackupRules(context, backup).all())
        .orElse(List.of());
  }

  /** The schedule of the layer's backups; empty if it has none of its own. */
  public static Optional<BackupSchedule> schedule(Layer layer, Cluster cluster) {
    return cluster
        .backup()
        .filter(
            backup ->
                BackupItem.among(cluster.bottomUp(), cluster, backup)
                    .contains(new BackupItem(layer)))
        .map(Backup::schedule);
  }
}
