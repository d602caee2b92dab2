package io.cairn.engine.lvm;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.VgLayout;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

record VgGuide(VolumeGroup layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    List<String> sentences = new ArrayList<>();
    Optional<VgLayout> division = measure.sizes().division(layer.name());
    for (Below.Backing backing : cluster.allBelow(layer, measure.node())) {
      measure
          .sizes()
          .of(backing)
          .ifPresent(
              size ->
                  sentences.add(
                      "%s: %s - %s for LVM = %s."
                          .formatted(
                              backing.text(),
                              size,
                              Extents.DATA_START,
                              Extents.ofDevice(size, Extents.DATA_START))));
    }
    if (layer.isExisting()) {
      sentences.add(
          "The volume group exists already. Cairn's volumes share the space that the others leave.");
    } else if (division.isEmpty()) {
      sentences.add(
          "The size depends on "
              + measure.below(layer)
              + ", whose size the file does not fully specify.");
    }
    VgLayout shown = division.orElseGet(() -> VgLayout.of(Extents.NONE, cluster.above(layer)));
    List<String> taken = new ArrayList<>();
    shown.parts().forEach((name, part) -> taken.add(name + " " + part(part, division)));
    if (!shown.spare().equals(Extents.NONE)) {
      taken.add("spare for metadata repair " + shown.spare().count());
    }
    if (!taken.isEmpty()) {
      sentences.add(
          "Allocated, in extents of " + Extents.SIZE + ": " + String.join("; ", taken) + ".");
    }
    division.ifPresent(
        all ->
            sentences.add(
                all.total().count()
                    + " - "
                    + all.used().count()
                    + " = "
                    + all.left()
                    + " free"
                    + (all.missing().equals(Extents.NONE) ? "." : ": not enough.")));
    return sentences;
  }

  /** The extents of a volume, as in {@code 2560 + 1024 cache + 2 cache metadata}. */
  private static String part(VgLayout.Part part, Optional<VgLayout> division) {
    if (division.isEmpty() && part.data().equals(Extents.NONE)) {
      return "a percentage of the remaining space";
    }
    StringBuilder words = new StringBuilder().append(part.data().count());
    plus(words, part.metadata(), " metadata");
    plus(words, part.cache(), " cache");
    plus(words, part.cacheMetadata(), " cache metadata");
    return words.toString();
  }

  private static void plus(StringBuilder words, Extents extents, String noun) {
    if (!extents.equals(Extents.NONE)) {
      words.append(" + ").append(extents.count()).append(noun);
    }
  }

  @Override
  public List<String> failure() {
    return List.of(
        "If a physical volume is lost, so are the logical volumes on it. LVM refuses"
            + " changes to the volume group until the physical volume is restored or removed.");
  }

  @Override
  public List<Use> looking() {
    LayerName name = layer.name();
    return List.of(
        new Use("vgs " + name, "shows size and free space"),
        new Use("pvs --select vg_name=" + name, "shows the physical volumes"),
        new Use("lvs --all --options +devices " + name, "shows all logical volumes"));
  }

  @Override
  public Resizing growing() {
    return new Resizing.Never(
        "is a volume group: it grows with its physical volumes. Name the layer below it,"
            + " or one of its logical volumes.");
  }

  @Override
  public Resizing shrinking() {
    return new Resizing.Never(
        "is a volume group, whose size is that of its physical volumes. Name one of its"
            + " logical volumes instead.");
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.of(
        new KeptName(
            "is a volume group, and the layers on its logical volumes refer to them by its name"));
  }
}
