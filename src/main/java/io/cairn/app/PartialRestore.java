package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import java.util.List;

/** The refusal to restore a part of a service's data, from a snapshot or from a backup. */
final class PartialRestore {
  private PartialRestore() {}

  /** A restore ends by starting the service, which would then run on old and new data. */
  static void refuse(Layer layer, Cluster cluster) {
    List<Layer> services = cluster.servicesPartlyOver(layer);
    if (!services.isEmpty()) {
      throw UserException.refused(
          "%s has data on several DRBD resources, and would start after only a part of it is restored."
              .formatted(services.getFirst().name()),
          "Run 'cairn destroy %1$s', which keeps its data, and take %1$s out of the cluster file. Restore each part, then declare %1$s again and apply."
              .formatted(services.getFirst().name()));
    }
  }
}
