package io.cairn.engine.disk;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Cluster;
import io.cairn.graph.Partition;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record PartitionGuide(Partition layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        layer
            .size()
            .map(size -> size + " of " + measure.below(layer) + ".")
            .orElseGet(
                () ->
                    "All free space on "
                        + measure.below(layer)
                        + measure.sizes().of(layer.name()).map(size -> ": " + size).orElse("")
                        + "."));
  }

  @Override
  public List<String> failure() {
    return List.of("A partition has no redundancy: it fails with its disk.");
  }

  @Override
  public List<Use> looking() {
    return Use.ofDevice("lsblk ", "shows the partition and the devices on it", layer, cluster);
  }

  @Override
  public Resizing growing() {
    return layer.size().isPresent()
        ? new Resizing.Itself()
        : new Resizing.Never(
            "is a partition that uses all free space after it: the next 'cairn apply' extends"
                + " it automatically when the disk has grown.");
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never(
        "is a partition, which Cairn does not shrink. Name a logical volume on it instead.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(new KeptName("is a partition, which is identified by its name"));
  }
}
