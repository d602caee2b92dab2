package io.cairn.engine.lvm.sizing;

import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.ThinPool;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Volume;
import io.cairn.graph.VolumeGroup;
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
                  case Volume _, Partition _ -> lower.fixedSize().map(_ -> lower);
                  case Drbd _, Luks _ -> below(lower, cluster);
                  case Raid _,
                      ExistingLayer _,
                      VolumeGroup _,
                      ThinPool _,
                      FileSystem _,
                      TopLayer _ ->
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
