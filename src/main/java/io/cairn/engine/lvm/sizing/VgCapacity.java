package io.cairn.engine.lvm.sizing;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.engine.lvm.state.AttachedCache;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.Pv;
import io.cairn.engine.lvm.state.Vg;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.Neighbors;
import io.cairn.graph.Raid;
import io.cairn.graph.VolumeGroup;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.RaidLevel;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The current or future number of extents of a volume group on a node.
 *
 * @param foreign the extents of volumes that Cairn did not create
 * @param sizes the existing volumes, by name
 */
public record VgCapacity(
    Extents total,
    Map<DevicePath, Extents> byDevice,
    Optional<SpaceDemand> foreign,
    Map<String, Size> sizes) {
  private static final Size CHUNK = new Size(512L << 10);

  public VgCapacity {
    byDevice = Map.copyOf(byDevice);
    sizes = Map.copyOf(sizes);
  }

  /**
   * As observed, or computed from the devices before the group exists. Empty if a size is unknown.
   */
  public static Optional<VgCapacity> of(
      VolumeGroup group, NodeName node, Context context, LvmFacts facts) {
    Optional<Vg> there = facts.group(group.name());
    return there.isPresent()
        ? Optional.of(observed(group, there.get(), facts, node, context))
        : expected(group, node, context).filter(_ -> !group.isExisting());
  }

  private static Optional<VgCapacity> expected(VolumeGroup group, NodeName node, Context context) {
    Map<DevicePath, Extents> byDevice = new LinkedHashMap<>();
    for (Below.Backing backing : context.cluster().allBelow(group, node)) {
      // a standby cannot see the group, which grows with its resource on the active node
      Optional<Size> size =
          context.activeOn(group).contains(node)
              ? context.size(backing, node)
              : context.sizeGrown(backing, node);
      if (size.isEmpty()) {
        return Optional.empty();
      }
      byDevice.put(
          context.device(backing, node),
          Extents.ofDevice(size.get(), dataStart(backing, node, context)));
    }
    return Optional.of(new VgCapacity(sum(byDevice), byDevice, Optional.empty(), Map.of()));
  }

  /** On a striped device pvcreate(8) aligns the data to a full stripe; an md chunk is 512 KiB. */
  private static Size dataStart(Below.Backing backing, NodeName node, Context context) {
    Optional<Layer> provider = Neighbors.in(context.cluster()).provider(backing, node);
    if (provider.isPresent()
        && provider.get() instanceof Raid raid
        && raid.level() != RaidLevel.RAID1) {
      int members = context.cluster().allBelow(raid, node).size();
      return new Size(Extents.DATA_START.bytes() + members * CHUNK.bytes());
    }
    return Extents.DATA_START;
  }

  private static Extents sum(Map<DevicePath, Extents> byDevice) {
    return byDevice.values().stream().reduce(Extents.NONE, Extents::plus);
  }

  private static VgCapacity observed(
      VolumeGroup layer, Vg group, LvmFacts facts, NodeName node, Context context) {
    Map<DevicePath, Extents> byDevice = new LinkedHashMap<>();
    for (DevicePath device : context.devicesBelow(layer, node)) {
      facts.members(layer.name()).stream()
          .filter(pv -> isAt(pv, device, facts.node()))
          .forEach(pv -> byDevice.put(device, new Extents(pv.extents())));
    }
    Extents total = group.total();
    for (Below.Backing backing : context.cluster().allBelow(layer, node)) {
      DevicePath device = context.device(backing, node);
      Optional<Extents> grown = grown(backing, layer, node, context, facts);
      if (grown.isPresent()) {
        Extents before = byDevice.getOrDefault(device, Extents.NONE);
        total = total.plus(grown.get().without(before));
        byDevice.put(device, grown.get());
      }
    }
    for (Below.Backing backing : takenIn(layer, node, context, facts)) {
      Optional<Extents> more =
          context
              .size(backing, node)
              .map(size -> Extents.ofDevice(size, dataStart(backing, node, context)));
      if (more.isPresent()) {
        total = total.plus(more.get());
        byDevice.put(context.device(backing, node), more.get());
      }
    }
    return new VgCapacity(
        total,
        byDevice,
        foreign(new VgLayers(layer, context.cluster()).at(node), facts),
        facts.volumes(layer.name()).stream()
            .collect(Collectors.toMap(Lv::name, Lv::size, (a, _) -> a)));
  }

  private static List<Below.Backing> takenIn(
      VolumeGroup layer, NodeName node, Context context, LvmFacts facts) {
    return VgExtension.of(new VgLayers(layer, context.cluster()), node, context, facts)
        .map(VgExtension::backings)
        .orElseGet(List::of);
  }

  /**
   * The extents of the physical volume after its device has the declared size and pvresize has run;
   * empty if that changes nothing.
   */
  public static Optional<Extents> grown(
      Below.Backing backing, VolumeGroup layer, NodeName node, Context context, LvmFacts facts) {
    DevicePath device = context.device(backing, node);
    return facts.members(layer.name()).stream()
        .filter(pv -> !layer.isExisting() && isAt(pv, device, facts.node()))
        .findFirst()
        .flatMap(
            pv ->
                context
                    .sizeGrown(backing, node)
                    .map(size -> Extents.ofDevice(size, start(pv, backing, node, context)))
                    .filter(extents -> extents.count() > pv.extents()));
  }

  // LVM aligns the data to the device's optimal I/O size, such as the chunk of a thin pool
  private static Size start(Pv pv, Below.Backing backing, NodeName node, Context context) {
    return pv.start().orElseGet(() -> dataStart(backing, node, context));
  }

  /** Whether the physical volume is on that device, under any of its paths. */
  public static boolean isAt(Pv pv, DevicePath device, NodeFacts node) {
    return pv.path().equals(device.text())
        || (DevicePath.isValid(pv.path())
            && node.blocks().at(device).isPresent()
            && node.blocks().at(device).equals(node.blocks().at(new DevicePath(pv.path()))));
  }

  private static Optional<SpaceDemand> foreign(VgLayers layers, LvmFacts facts) {
    Set<String> declared = names(layers);
    List<Lv> volumes = facts.volumes(layers.name());
    Set<String> visible =
        volumes.stream()
            .filter(v -> v.visibility() == Lv.Visibility.VISIBLE)
            .map(Lv::name)
            .collect(Collectors.toSet());
    Set<String> owners = new HashSet<>(visible);
    owners.addAll(declared);
    List<Lv> others =
        volumes.stream()
            .filter(Lv::occupiesExtents)
            .filter(volume -> !declared.contains(owner(volume, owners)))
            .filter(volume -> !volume.name().endsWith("_pmspare"))
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SpaceDemand(
                others.stream().map(Lv::name).collect(Collectors.joining(", ")),
                others.stream()
                    .map(volume -> Extents.holding(volume.size()))
                    .reduce(layers.isExisting() ? spareFor(others) : Extents.NONE, Extents::plus),
                List.of()));
  }

  /** The metadata spare of foreign pools: as large as their largest metadata (lvmthin(7)). */
  private static Extents spareFor(List<Lv> others) {
    return others.stream()
        .filter(volume -> volume.name().matches(".*_[tc]meta"))
        .map(volume -> Extents.holding(volume.size()))
        .max(Extents::compareTo)
        .orElse(Extents.NONE);
  }

  /** The names of all volumes that Cairn creates in the volume group. */
  static Set<String> names(VgLayers layers) {
    Set<String> names =
        layers.all().stream().map(layer -> layer.name().text()).collect(Collectors.toSet());
    // a cache that is no longer declared frees its space
    layers.volumes().forEach(volume -> names.add(AttachedCache.nameBeforeAttach(volume)));
    return names;
  }

  /** The owner of an internal volume, whose name is a prefix of the internal one's. */
  private static String owner(Lv volume, Set<String> owners) {
    if (volume.visibility() == Lv.Visibility.VISIBLE) {
      return volume.name();
    }
    return owners.stream()
        .filter(name -> volume.name().startsWith(name + "_"))
        .max((a, b) -> Integer.compare(a.length(), b.length()))
        .orElse(volume.name());
  }

  /** The current extents of that volume; zero if it does not exist. */
  Extents observed(LayerName name) {
    return sizes.containsKey(name.text()) ? Extents.holding(sizes.get(name.text())) : Extents.NONE;
  }

  /** The total extents of these devices. */
  Extents of(List<DevicePath> devices) {
    return devices.stream()
        .map(device -> byDevice.getOrDefault(device, Extents.NONE))
        .reduce(Extents.NONE, Extents::plus);
  }
}
