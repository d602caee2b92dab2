package io.cairn.contract;

import io.cairn.graph.Cluster;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record ExistingGuide(ExistingLayer layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return List.of(
        "The device exists already"
            + measure
                .sizes()
                .of(layer.name())
                .map(size -> ", with " + size + ".")
                .orElse("; the file does not determine its size."));
  }

  @Override
  public List<String> failure() {
    return List.of(
        "`cairn status` reports a missing or degraded device. Cairn does not repair it.");
  }

  @Override
  public List<Use> looking() {
    return Use.ofDevice("lsblk --fs ", "shows the device and its contents", layer, cluster);
  }

  @Override
  public Resizing growing() {
    return new Resizing.Never(
        "has 'existing: true', so Cairn does not resize it. Enlarge the device by hand;"
            + " 'cairn apply' then grows the layers over it.");
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never("has 'existing: true', so Cairn does not resize it.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName(
            "has 'existing: true'",
            "change the name in the file; an array or logical volume must have that name on the nodes"));
  }
}
