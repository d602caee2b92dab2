package io.cairn.app;

import io.cairn.app.port.UserException;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.GlusterVolume;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The DRBD resources and GlusterFS volumes whose lost copy may be rebuilt from one that lacks
 * writes.
 */
public record AcceptedLoss(List<String> names) {
  static final AcceptedLoss NONE = new AcceptedLoss(List.of());

  public AcceptedLoss {
    names = List.copyOf(names);
  }

  Set<LayerName> in(Cluster cluster) {
    return names.stream()
        .flatMap(name -> layers(name, cluster).stream())
        .map(Layer::name)
        .collect(Collectors.toSet());
  }

  /** As for {@code cairn failover}, a layer stands for the DRBD resources below it. */
  private static List<Layer> layers(String name, Cluster cluster) {
    List<Layer> layers =
        Stream.concat(
                cluster.bottomUp().stream()
                    .filter(
                        layer ->
                            layer instanceof GlusterVolume volume
                                && volume.volume().text().equals(name)),
                cluster.bottomUp().stream()
                    .filter(layer -> layer.name().text().equals(name))
                    .flatMap(layer -> cluster.downFrom(layer).stream())
                    .filter(Drbd.class::isInstance))
            .toList();
    if (layers.isEmpty()) {
      throw new UserException(
          "--accept-data-loss: "
              + name
              + " is not a GlusterFS volume, a DRBD resource or a layer over one. Nothing was changed.");
    }
    return layers;
  }
}
