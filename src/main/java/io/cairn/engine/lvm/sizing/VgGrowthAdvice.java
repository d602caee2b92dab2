package io.cairn.engine.lvm.sizing;

import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * The advice, in findings, for giving a pool's group more free space: the command that grows the
 * layer below, if that has a declared size.
 */
public record VgGrowthAdvice(VgLayers layers) {
  private static final long GIBIBYTE = 1L << 30;

  /** The nearest lower layer whose size determines the size of the volume group. */
  Optional<Layer> below() {
    return below(layers.group(), layers.cluster());
  }

  /** Like {@link #below()}, starting at that layer. */
  public static Optional<Layer> below(Layer layer, Cluster cluster) {
    return cluster.lowerLayers(layer).stream()
        .findFirst()
        .flatMap(
            lower ->
                switch (lower) {
                  case Layer.Volume _, Layer.Partition _ -> lower.fixedSize().map(_ -> lower);
                  case Layer.Drbd _, Luks _ -> below(lower, cluster);
                  case Layer.Raid _,
                      Layer.Existing _,
                      Layer.VolumeGroup _,
                      Layer.ThinPool _,
                      Layer.FileSystem _,
                      Layer.Top _ ->
                      Optional.empty();
                });
  }

  /** The fix for a finding; in whole GiB, at least one. */
  public String advice(Size more) {
    if (layers.isExisting()) {
      return "Free space in " + layers.name() + ", or add a device to it with vgextend(8).";
    }
    return below()
        .map(
            layer ->
                "Extend the layer below %s:\n  cairn grow %s +%dG"
                    .formatted(
                        layers.name(),
                        layer.name(),
                        Math.max(1, Math.ceilDiv(more.bytes(), GIBIBYTE))))
        .orElse(
            "Add a device to %s in the file and apply, or replace its disks"
                    .formatted(layers.name())
                + " with larger ones.");
  }
}
