package io.cairn.app;

import io.cairn.app.port.Result;
import io.cairn.app.port.UserException;
import io.cairn.app.session.Invocation;
import io.cairn.app.session.Session;
import io.cairn.contract.Context;
import io.cairn.contract.StoredBackup;
import io.cairn.engine.backup.BackupOperations;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.VmDisks;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** {@code cairn backup run}, {@code verify} and {@code list}; without a layer, for all layers. */
public record ManageBackups(Invocation invocation, Optional<String> layer) {
  public Result run() {
    return forLayers("run", (layers, context) -> Plan.of(BackupOperations.run(layers, context)));
  }

  /** Runs the restore test. */
  public Result verify() {
    return forLayers(
        "verify", (layers, context) -> Plan.of(BackupOperations.verify(layers, context)));
  }

  /** Includes the backups of layers that the file no longer has. */
  public List<StoredBackup> list() {
    try (Session session = invocation.reading()) {
      return BackupRepository.of(session).backups().stream()
          .filter(backup -> layer.map(name -> isOf(backup, name, session.cluster())).orElse(true))
          .toList();
    }
  }

  /** Whether the backup is of the layer of that name, or of one of its further disks. */
  private static boolean isOf(StoredBackup backup, String name, Cluster cluster) {
    return backup.layer().text().equals(name)
        || Optional.ofNullable(cluster.layers().get(backup.layer()))
            .flatMap(volume -> VmDisks.userOf(volume, cluster))
            .filter(vm -> vm.name().text().equals(name))
            .isPresent();
  }

  private Result forLayers(String verb, BiFunction<List<Layer>, Context, Plan> work) {
    try (Session session = invocation.changing("cairn backup " + verb)) {
      // it changes nothing that the history is about, and a scheduler may call it every hour
      session.history().omit();
      BackupRepository repository = BackupRepository.of(session);
      List<Layer> layers =
          layer
              .map(repository::layer)
              .map(named -> BackupOperations.withDisks(named, session.cluster()))
              .orElseGet(repository::layers);
      Context context = session.survey();
      List<Layer> unprepared = layers.stream().filter(each -> awaitsApply(each, context)).toList();
      for (Layer each : unprepared) {
        String why = each.name() + " is not backed up yet: 'cairn apply' first.";
        if (unprepared.equals(layers)) {
          throw new UserException(why);
        }
        session.reporter().warn(why);
      }
      return session.run(
          work.apply(layers.stream().filter(each -> !unprepared.contains(each)).toList(), context),
          "Done.");
    }
  }

  /** Whether the node's script needs an update before it can back up a shared file system. */
  private static boolean awaitsApply(Layer layer, Context context) {
    return context.cluster().isShared(layer)
        && BackupOperations.hasFiles(layer)
        && BackupOperations.activeOn(layer, context).stream()
            .anyMatch(
                node ->
                    context.facts(node).isPresent() && !BackupOperations.isPrepared(node, context));
  }
}
