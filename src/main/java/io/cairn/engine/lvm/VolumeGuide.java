package io.cairn.engine.lvm;

import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerSizes;
import io.cairn.contract.Resizing;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Cache;
import io.cairn.graph.Cluster;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VgLayout;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.storage.PoolMetadata;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The explanation of a volume, thin pool or thin volume. */
record VolumeGuide(InVolumeGroup layer, Cluster cluster) implements LayerGuide {
  @Override
  public List<String> size(LayerSizes measure) {
    return switch (layer) {
      case LogicalVolume volume -> volume(volume, measure);
      case ThinPool pool -> pool(pool, measure);
      case ThinVolume volume ->
          List.of(
              "The virtual size is "
                  + LayerSizes.inExtents(volume.size())
                  + "; only written blocks use space in "
                  + measure.below(layer)
                  + ".");
    };
  }

  private String size(VolumeSize declared, LayerSizes measure) {
    return switch (declared) {
      case VolumeSize.Absolute(var size) -> LayerSizes.inExtents(size) + ".";
      case VolumeSize.Share(var percent) ->
          percent
              + " of the space left in "
              + measure.below(layer)
              + " after all fixed-size volumes are created"
              + measure
                  .sizes()
                  .part(layer)
                  .map(
                      part ->
                          ": "
                              + part.data()
                              + (part.metadata().equals(Extents.NONE)
                                  ? "."
                                  : ", plus its metadata."))
                  .orElse("; the file does not determine that size.");
    };
  }

  private List<String> volume(LogicalVolume volume, LayerSizes measure) {
    List<String> sentences = new ArrayList<>(List.of(size(volume.size(), measure)));
    volume.cache().ifPresent(cache -> sentences.addAll(cache(cache, measure)));
    return sentences;
  }

  private static List<String> cache(Cache cache, LayerSizes measure) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "Cache on "
            + cache.on().on(measure.node()).stream()
                .map(Below.Backing::text)
                .collect(Collectors.joining(", "))
            + ": "
            + LayerSizes.inExtents(cache.size())
            + ".");
    if (cache.kind() == Cache.Kind.DM_CACHE) {
      Size metadata = cache.metadata().orElseGet(() -> PoolMetadata.ofCache(cache.size()));
      sentences.add(
          "Cache metadata: "
              + (cache.metadata().isPresent()
                  ? "as declared "
                  : "a thousandth of the cache, but at least "
                      + PoolMetadata.LEAST_CACHE
                      + " and LVM's minimum: ")
              + LayerSizes.inExtents(metadata)
              + ", plus a spare of the same size unless the volume group has a larger one.");
    }
    return sentences;
  }

  private List<String> pool(ThinPool pool, LayerSizes measure) {
    List<String> sentences = new ArrayList<>(List.of(size(pool.size(), measure)));
    Optional<VgLayout.Part> part = measure.sizes().part(pool);
    sentences.add(
        "Pool metadata: "
            + pool.metadata()
                .map(size -> "as declared " + LayerSizes.inExtents(size))
                .orElse(
                    "64 bytes for each chunk"
                        + pool.chunk().map(chunk -> " of " + chunk).orElse("")
                        + ", at least "
                        + PoolMetadata.LEAST_THIN
                        + part.map(p -> ": " + p.metadata()).orElse(""))
            + ".");
    sentences.addAll(promised(pool, measure));
    sentences.add(
        pool.autoExtend().isOn()
            ? "The pool is extended by "
                + pool.autoExtend().by()
                + " when it is "
                + pool.autoExtend().at()
                + " full, from the free space of "
                + measure.below(pool)
                + measure
                    .sizes()
                    .division(cluster.lowerLayers(pool).getFirst().name())
                    .map(division -> ": " + division.left())
                    .orElse("")
                + "."
            : "The pool is not extended automatically.");
    return sentences;
  }

  /** The virtual size of the pool's volumes, compared with the pool's size. */
  private List<String> promised(ThinPool pool, LayerSizes measure) {
    List<ThinVolume> volumes =
        VgLayers.of(pool, cluster).thinVolumes(pool).stream()
            .filter(volume -> cluster.nodesOf(volume).contains(measure.node()))
            .toList();
    if (volumes.isEmpty()) {
      return List.of();
    }
    Size sum = new Size(volumes.stream().mapToLong(volume -> volume.size().bytes()).sum());
    String terms =
        volumes.stream()
            .map(volume -> volume.name() + " " + volume.size())
            .collect(Collectors.joining(" + "));
    String share =
        measure
            .sizes()
            .of(pool.name())
            .filter(size -> size.bytes() > 0)
            .map(size -> ", " + (long) (100.0 * sum.bytes() / size.bytes()) + " % of " + size)
            .orElse("");
    return List.of(
        "Provisioned to thin volumes: "
            + terms
            + (volumes.size() > 1 ? " = " + sum : "")
            + share
            + ".");
  }

  @Override
  public List<String> failure() {
    return switch (layer) {
      case LogicalVolume volume -> volume.cache().map(VolumeGuide::failed).stream().toList();
      case ThinPool pool ->
          List.of(
              "When the pool is full, writes to all its volumes fail"
                  + (pool.autoExtend().isOn()
                      ? ". The pool is extended automatically before that, as long as the volume group"
                          + " has free space; `cairn status` warns when that runs out."
                      : ". The pool is not extended automatically: monitor it with `cairn status`."),
              "If the pool's metadata is damaged, none of its volumes can be used until the"
                  + " metadata is repaired into the spare (lvconvert --repair).");
      case ThinVolume _ ->
          List.of(
              "When the thin pool is full, writes to the volume fail, however much free space"
                  + " the volume shows.");
    };
  }

  private static String failed(Cache cache) {
    return switch (cache.mode()) {
      case WRITETHROUGH ->
          "If the cache fails, no data is lost, because every write also reaches the origin"
              + " device. The volume is usable again once the cache is detached (lvconvert"
              + " --uncache).";
      case WRITEBACK ->
          "If the cache fails, its dirty data is lost, and the volume must be considered lost.";
    };
  }

  @Override
  public List<Use> looking() {
    return List.of(
        new Use(
            "lvs --all --options +devices "
                + VgLayers.of(layer, cluster).name()
                + "/"
                + layer.name(),
            "shows the volume and its devices"));
  }

  @Override
  public Resizing growing() {
    return new Resizing.Itself();
  }

  @Override
  public Resizing shrinking() {
    return layer instanceof ThinPool
        ? new Resizing.Never(
            "is a thin pool, which LVM cannot shrink. Name one of its thin volumes instead.")
        : new Resizing.Itself();
  }

  @Override
  public Optional<KeptName> keptName(LayerName wanted) {
    return Optional.empty();
  }
}
