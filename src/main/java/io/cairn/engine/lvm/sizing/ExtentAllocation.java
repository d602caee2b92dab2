package io.cairn.engine.lvm.sizing;

import io.cairn.contract.Context;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.engine.lvm.state.VgLayers;
import io.cairn.graph.Below;
import io.cairn.graph.Layer;
import io.cairn.graph.LogicalVolume;
import io.cairn.graph.ThinPool;
import io.cairn.graph.VgLayout;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The allocation of one volume group's extents on one node, and the remaining free space.
 *
 * @param division the declared volumes, allocated in the space that foreign volumes leave
 * @param needs every part, with the physical volumes that it must use
 */
public record ExtentAllocation(
    LayerName group,
    NodeName node,
    VgCapacity capacity,
    VgLayout division,
    List<SpaceDemand> needs) {
  public ExtentAllocation {
    needs = List.copyOf(needs);
  }

  /** The allocation; empty if the size of a physical volume is not known yet. */
  public static Optional<ExtentAllocation> of(
      VgLayers layers, NodeName node, Context context, LvmFacts facts) {
    return context
        .derived()
        .of(
            Known.class,
            List.of(layers.name(), node),
            () ->
                new Known(
                    VgCapacity.of(layers.group(), node, context, facts)
                        .map(capacity -> of(layers.at(node), node, context, capacity))))
        .allocation();
  }

  /** The cached allocation of one group on one node. */
  private record Known(Optional<ExtentAllocation> allocation) {}

  private static ExtentAllocation of(
      VgLayers layers, NodeName node, Context context, VgCapacity capacity) {
    Extents foreign = capacity.foreign().map(SpaceDemand::extents).orElse(Extents.NONE);
    List<Layer> declared =
        Stream.<Layer>concat(layers.volumes().stream(), layers.pools().stream()).toList();
    VgLayout division = VgLayout.of(capacity.total().without(foreign), declared);
    List<SpaceDemand> needs = new ArrayList<>();
    for (Layer layer : declared) {
      needs.addAll(needs(layer, part(division, layer.name()), node, context, capacity));
    }
    if (!division.spare().equals(Extents.NONE)) {
      needs.add(new SpaceDemand("the metadata spare", division.spare(), List.of()));
    }
    capacity.foreign().ifPresent(needs::add);
    return new ExtentAllocation(layers.name(), node, capacity, division, needs);
  }

  private static List<SpaceDemand> needs(
      Layer layer, VgLayout.Part part, NodeName node, Context context, VgCapacity capacity) {
    List<SpaceDemand> needs = new ArrayList<>();
    List<DevicePath> on = place(placeOf(layer), node, context);
    needs.add(new SpaceDemand(layer.name().text(), data(layer, part, capacity), on));
    needs.add(new SpaceDemand("the metadata of " + layer.name(), part.metadata(), on));
    if (layer instanceof LogicalVolume volume && volume.cache().isPresent()) {
      List<DevicePath> fast = place(volume.cache().map(cache -> cache.on()), node, context);
      needs.add(new SpaceDemand("the cache of " + layer.name(), part.cache(), fast));
      needs.add(new SpaceDemand("the cache metadata", part.cacheMetadata(), fast));
    }
    needs.removeIf(need -> need.extents().equals(Extents.NONE));
    return needs;
  }

  /**
   * Extents that a volume has already grown into are not available to others. A percentage counts
   * as it was at creation, not as it would be now.
   */
  private static Extents data(Layer layer, VgLayout.Part part, VgCapacity capacity) {
    Extents there = capacity.observed(layer.name());
    return layer.fixedSize().isEmpty() && !there.equals(Extents.NONE)
        ? there
        : larger(part.data(), there);
  }

  private static Extents larger(Extents one, Extents other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private static Optional<Below> placeOf(Layer layer) {
    return layer instanceof LogicalVolume volume
        ? volume.on()
        : layer instanceof ThinPool pool ? pool.on() : Optional.empty();
  }

  /** The declared physical volumes on that node; empty if any will do. */
  public static List<DevicePath> place(Optional<Below> on, NodeName node, Context context) {
    return on.map(below -> below.on(node).stream().map(g -> context.device(g, node)).toList())
        .orElse(List.of());
  }

  public VgLayout.Part part(LayerName volume) {
    return part(division, volume);
  }

  private static VgLayout.Part part(VgLayout division, LayerName volume) {
    return Optional.ofNullable(division.parts().get(volume))
        .orElseThrow(
            () ->
                new IllegalStateException("This is a bug in Cairn: no free extents for " + volume));
  }

  Extents needed() {
    return sumOf(needs);
  }

  /** The number of extents that the group lacks. */
  public Extents missing() {
    return needed().without(capacity.total());
  }

  public Extents left() {
    return capacity.total().without(needed());
  }

  /** The free extents on the layer's declared devices, or in the group if it declares none. */
  public Extents leftFor(Layer layer, Context context) {
    List<DevicePath> place = place(placeOf(layer), node, context);
    if (place.isEmpty()) {
      return left();
    }
    Extents there = capacity.of(place).without(sumOf(on(place)));
    return there.compareTo(left()) < 0 ? there : left();
  }

  private List<SpaceDemand> on(List<DevicePath> place) {
    return needs.stream()
        .filter(need -> !need.on().isEmpty() && place.containsAll(need.on()))
        .toList();
  }

  private static Extents sumOf(List<SpaceDemand> needs) {
    return needs.stream().map(SpaceDemand::extents).reduce(Extents.NONE, Extents::plus);
  }

  public boolean fits() {
    return missing().equals(Extents.NONE) && crowded().isEmpty();
  }

  /** Describes each set of physical volumes that is too small for the volumes pinned to it. */
  public List<String> crowded() {
    Set<List<DevicePath>> places = new LinkedHashSet<>();
    needs.stream().map(SpaceDemand::on).filter(on -> !on.isEmpty()).forEach(places::add);
    return places.stream().flatMap(place -> crowded(place).stream()).toList();
  }

  private Optional<String> crowded(List<DevicePath> place) {
    List<SpaceDemand> there = on(place);
    Extents wanted = sumOf(there);
    Extents held = capacity.of(place);
    return wanted.compareTo(held) <= 0
        ? Optional.empty()
        : Optional.of(
            sum(there)
                + " = "
                + wanted
                + " on "
                + place.stream().map(DevicePath::text).collect(Collectors.joining(", "))
                + ", which holds "
                + held);
  }

  private static String sum(List<SpaceDemand> needs) {
    return needs.stream().map(SpaceDemand::term).collect(Collectors.joining(" + "));
  }

  /** The sum, as in {@code 2560 for data + 3 for the metadata spare = 2563 extents ...}. */
  public String sum() {
    return sum(needs) + " = " + total();
  }

  /** For the step of each volume, where the terms of many volumes would fill the plan. */
  public String summary() {
    return (needs.size() <= 8 ? sum() : "all volumes take " + total()) + ", " + left() + " free";
  }

  private String total() {
    return needed() + " of " + capacity.total() + " in " + group;
  }
}
