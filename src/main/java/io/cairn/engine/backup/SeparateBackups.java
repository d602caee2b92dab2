package io.cairn.engine.backup;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.policy.Backup;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warning for a service over several DRBD resources: no backup covers all its data. */
final class SeparateBackups {
  private SeparateBackups() {}

  static Stream<Finding> findings(Cluster cluster, Backup backup) {
    return cluster.servicesOverSeveralResources().stream()
        .flatMap(
            service -> {
              List<BackupItem> items = BackupItem.among(cluster.downFrom(service), cluster, backup);
              return items.isEmpty() ? Stream.empty() : Stream.of(finding(service, items));
            });
  }

  private static Finding finding(Layer service, List<BackupItem> items) {
    return Finding.warning(Code.BACKUP_SEVERAL_RESOURCES)
        .at(Location.of(service.name()))
        .saw(
            items.stream()
                .map(item -> item.name().text())
                .collect(Collectors.joining(", ", "a separate backup for each of: ", "")),
            "one backup of all data of the service")
        .because(
            "The service depends on several DRBD resources, and each layer is backed up at its own time. A database may not start from these backups, or be corrupt.",
            "Put these file systems into one volume group over one DRBD resource. Or let the service's own backup tool write to another file system, and give these layers 'backup: false'.");
  }
}
