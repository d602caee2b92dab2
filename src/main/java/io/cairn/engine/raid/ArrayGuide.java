package io.cairn.engine.raid;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Cluster;
import io.cairn.graph.Raid;
import io.cairn.graph.name.LayerName;
import java.util.List;
import java.util.Optional;

record ArrayGuide(Raid layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    int members = cluster.allBelow(layer, measure.node()).size();
    String rule =
        switch (layer.level()) {
          case RAID1 -> "the smallest of its " + members + " members";
          case RAID10 -> "half of " + members + " times its smallest member";
          case RAID5 -> members - 1 + " times the smallest of its " + members + " members";
          case RAID6 -> members - 2 + " times the smallest of its " + members + " members";
        };
    return List.of(
        "The size is "
            + rule
            + measure
                .sizes()
                .of(layer.name())
                .map(size -> ": at most " + size + ", because md reserves some space for metadata.")
                .orElse("; the file does not determine that size."));
  }

  @Override
  public List<String> failure() {
    int members = cluster.allBelow(layer, cluster.nodesOf(layer).getFirst()).size();
    int bears =
        switch (layer.level()) {
          case RAID1 -> members - 1;
          case RAID10, RAID5 -> 1;
          case RAID6 -> 2;
        };
    return List.of(
        "The array keeps running when "
            + (bears == 1 ? "one" : "any " + bears)
            + " of its "
            + members
            + " members "
            + (bears == 1 ? "fails" : "fail")
            + ". `cairn status` then reports it as degraded, and shows the command to add a new"
            + " member. If more members fail, all layers on the array are lost on that node.");
  }

  @Override
  public List<Use> looking() {
    return Use.ofDevice("mdadm --detail ", "shows the members", layer, cluster);
  }

  @Override
  public Resizing growing() {
    return new Resizing.Never(
        "is a RAID array: it grows automatically to the size of its members. Replace the"
            + " disks with larger ones, one at a time, and apply after each.");
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never(
        "is a RAID array, which Cairn does not shrink. Name a logical volume on it instead.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName("is a RAID array, whose name is stored in the superblocks of its members"));
  }
}
