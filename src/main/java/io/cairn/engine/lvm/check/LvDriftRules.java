package io.cairn.engine.lvm.check;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.lvm.sizing.ExtentAllocation;
import io.cairn.engine.lvm.state.CacheGeometry;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.InVolumeGroup;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.ThinVolume;
import io.cairn.graph.VgLayout.Part;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.VolumeSize;
import io.cairn.graph.unit.Extents;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The checks for settings that apply only when a volume or pool is created: a percentage, the chunk
 * size, the devices or the pool. Changing them in the cluster file has no effect, which a finding
 * says.
 */
record LvDriftRules(
    InVolumeGroup layer,
    Lv volume,
    VgLayers layers,
    NodeName node,
    Context context,
    LvmFacts facts) {

  List<Finding> findings() {
    return switch (layer) {
      case LogicalVolume logical ->
          Stream.of(
                  share(logical.size()), place(ExtentAllocation.place(logical.on(), node, context)))
              .flatMap(Optional::stream)
              .toList();
      case ThinPool pool ->
          Stream.of(
                  share(pool.size()),
                  chunk(pool),
                  place(ExtentAllocation.place(pool.on(), node, context)))
              .flatMap(Optional::stream)
              .toList();
      case ThinVolume thin -> pool(thin).stream().toList();
    };
  }

  private Location at() {
    return Location.on(node, layers.name(), layer.name());
  }

  private Optional<Finding> share(VolumeSize size) {
    return size instanceof VolumeSize.Share(var percent)
        ? ExtentAllocation.of(layers, node, context, facts)
            .map(allocation -> allocation.part(layer.name()))
            .flatMap(part -> taken(part, percent.value()).map(taken -> share(size, part, taken)))
        : Optional.empty();
  }

  /**
   * The lower percentage that matches the volume's size exactly, which means that the cluster file
   * has changed since. After the group has grown or lost a volume there is seldom a match, and
   * nothing is reported. A group that has doubled is reported too, because the two cases look
   * alike.
   */
  private Optional<Long> taken(Part part, int percent) {
    // for a cached volume, LVM reports the metadata size of the cache
    Extents metadata =
        layer instanceof ThinPool
            ? volume.metadata().map(Extents::holding).orElse(Extents.NONE)
            : Extents.NONE;
    long has = Extents.holding(volume.size()).plus(metadata).count();
    long wanted = part.data().plus(part.metadata()).count();
    long taken = wanted == 0 ? 0 : Math.round((double) has * percent / wanted);
    // each is rounded down to whole extents; the spare has the size of the metadata in both cases
    long differs = 2 + Math.abs(part.metadata().count() - metadata.count());
    return taken > 0 && taken < percent && Math.abs(has - wanted * taken / percent) <= differs
        ? Optional.of(taken)
        : Optional.empty();
  }

  private Finding share(VolumeSize size, Part part, long taken) {
    return Finding.warning(Code.LVM_BELOW_PERCENTAGE)
        .at(at())
        .saw(
            "%s, which is %d%%".formatted(volume.size(), taken),
            "%s, which is %s now".formatted(size, part.data().size()))
        .because(
            "A percentage is evaluated once, when the volume is created. Later changes to the"
                + " file or the volume group have no effect."
                + (layer instanceof ThinPool pool && pool.autoExtend().isOn()
                    ? " The thin pool is extended automatically as it fills."
                    : ""),
            "To extend the volume now, which writes the size into the file:\n  cairn grow %s %dM"
                .formatted(layer.name(), part.data().size().bytes() >> 20));
  }

  private Optional<Finding> chunk(ThinPool pool) {
    return pool.chunk()
        .filter(wanted -> volume.chunk().filter(has -> !has.equals(wanted)).isPresent())
        .map(
            wanted ->
                Finding.warning(Code.LVM_OTHER_CHUNK_SIZE)
                    .at(at())
                    .saw("a chunk size of " + volume.chunk().orElseThrow(), wanted.toString())
                    .because(
                        "LVM cannot change the chunk size of an existing thin pool; the pool is left"
                            + " unchanged.",
                        "Declare 'chunk: %dK', or declare a second thin pool and copy the data."
                            .formatted(volume.chunk().orElseThrow().bytes() >> 10)));
  }

  private Optional<Finding> pool(ThinVolume thin) {
    String wanted = context.cluster().lowerLayers(thin).getFirst().name().text();
    return volume
        .pool()
        .filter(has -> !has.equals(wanted))
        .map(
            has ->
                Finding.warning(Code.LVM_OTHER_POOL)
                    .at(at())
                    .saw("in " + has, "in " + wanted)
                    .because(
                        "LVM cannot move a thin volume between pools; the volume is left unchanged.",
                        "Declare the volume over %s, or declare a second volume over %s and copy the data."
                            .formatted(has, wanted)));
  }

  private Optional<Finding> place(List<DevicePath> wanted) {
    List<String> there = devices(volume).distinct().toList();
    List<String> elsewhere =
        there.stream()
            .filter(
                device ->
                    wanted.stream().noneMatch(on -> CacheGeometry.isAt(device, on, facts.node())))
            .toList();
    // autoextend takes free extents from any device of the group
    boolean isMoved =
        layer instanceof ThinPool ? elsewhere.size() == there.size() : !elsewhere.isEmpty();
    return wanted.isEmpty() || elsewhere.isEmpty() || !isMoved
        ? Optional.empty()
        : Optional.of(place(wanted, elsewhere));
  }

  /** The physical volumes below the volume, through its internal volumes. */
  private Stream<String> devices(Lv of) {
    return of.devices().stream()
        .flatMap(
            device ->
                device.startsWith("/")
                    ? Stream.of(device)
                    : facts.volume(layers.name(), device).stream().flatMap(this::devices));
  }

  private Finding place(List<DevicePath> wanted, List<String> elsewhere) {
    String on = wanted.stream().map(DevicePath::text).collect(Collectors.joining(" "));
    return Finding.warning(Code.LVM_LV_ON_OTHER_PV)
        .at(at())
        .saw("on " + String.join(", ", elsewhere), "on " + on.replace(" ", ", "))
        .because(
            "Cairn does not move logical volumes between devices; the volume is left unchanged.",
            "Declare the current device, or move the volume online, on "
                + node
                + ":\n"
                + elsewhere.stream()
                    .map(device -> "  pvmove --name %s %s %s".formatted(layer.name(), device, on))
                    .collect(Collectors.joining("\n")));
  }
}
