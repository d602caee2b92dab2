package io.cairn.engine.lvm.state;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.graph.Cache;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.unit.Extents;
import java.util.ArrayList;
import java.util.List;

/**
 * The fixed properties of a cache, attached or not.
 *
 * @param size its capacity, without metadata
 * @param devices its physical volumes, as LVM names them
 */
public record CacheGeometry(Cache.Kind kind, Extents size, List<String> devices) {
  /** LVM's name for a missing physical volume. */
  private static final String MISSING = "[unknown]";

  public CacheGeometry {
    devices = List.copyOf(devices);
  }

  /**
   * The geometry of the cache pool or cache volume of that name, including its internal volumes.
   */
  public static CacheGeometry of(Cache.Kind kind, String group, String name, LvmFacts facts) {
    List<Lv> parts =
        facts.volumes(new LayerName(group)).stream()
            .filter(Lv::occupiesExtents)
            .filter(
                part ->
                    part.name().equals(name)
                        || part.name().equals(name + "_cdata")
                        || part.name().equals(name + "_cmeta"))
            .toList();
    return new CacheGeometry(
        kind,
        parts.stream()
            .filter(part -> !part.name().endsWith("_cmeta"))
            .map(part -> Extents.holding(part.size()))
            .reduce(Extents.NONE, Extents::plus),
        parts.stream().flatMap(part -> part.devices().stream()).distinct().toList());
  }

  /** Whether one of its devices is missing. */
  public boolean isBroken() {
    return devices.contains(MISSING);
  }

  /**
   * The differences from the declared cache; empty if there are none. Sizes are compared in
   * extents, as LVM allocates them, and LVM chooses the metadata size.
   *
   * @param on the declared physical volumes
   */
  public List<String> unlike(Cache declared, Extents wanted, List<DevicePath> on, NodeFacts node) {
    List<String> differences = new ArrayList<>();
    if (kind != declared.kind()) {
      differences.add(word(declared.kind()) + " instead of " + word(kind));
    }
    if (!size.equals(wanted)) {
      differences.add(wanted + " instead of " + size);
    }
    List<String> elsewhere =
        devices.stream()
            .filter(device -> !device.equals(MISSING))
            .filter(device -> on.stream().noneMatch(place -> isAt(device, place, node)))
            .toList();
    if (!elsewhere.isEmpty()) {
      differences.add(
          String.join(", ", on.stream().map(DevicePath::text).toList())
              + " instead of "
              + String.join(", ", elsewhere));
    }
    return differences;
  }

  /**
   * Whether the device is the declared one; a name that the survey does not know may be any device.
   */
  public static boolean isAt(String device, DevicePath place, NodeFacts node) {
    if (device.equals(place.text())) {
      return true;
    }
    if (!DevicePath.isValid(device)) {
      return false;
    }
    var seen = node.blocks().at(new DevicePath(device));
    var meant = node.blocks().at(place);
    return seen.isEmpty() || meant.isEmpty() || seen.equals(meant);
  }

  private static String word(Cache.Kind kind) {
    return switch (kind) {
      case DM_CACHE -> "dm-cache";
      case DM_WRITECACHE -> "dm-writecache";
    };
  }
}
