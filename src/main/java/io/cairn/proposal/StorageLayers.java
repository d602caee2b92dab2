package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** The layers for the md arrays and LVM objects below and above the DRBD resources. */
final class StorageLayers {
  private static final Set<String> RAID_LEVELS = Set.of("raid1", "raid5", "raid6", "raid10");

  /**
   * One layer as one server has it.
   *
   * @param over layer names, or disk paths
   */
  private record Found(String type, List<String> over, List<String> keys) {}

  private final FileDraft draft;
  private final ForeignCluster cluster;
  private final Map<String, SequencedMap<NodeName, Found>> pending = new LinkedHashMap<>();
  private final Map<String, String> namesByObject = new HashMap<>();
  private final Map<String, String> namesByPath = new HashMap<>();

  StorageLayers(FileDraft draft, ForeignCluster cluster) {
    this.draft = draft;
    this.cluster = cluster;
  }

  /** Adds the layers below all replicas of these resources. */
  void addBelow(Collection<DrbdConf.Resource> resources) {
    for (DrbdConf.Resource resource : resources) {
      for (ForeignServer server : cluster.serversOf(resource)) {
        Optional.ofNullable(resource.replicas().get(server.name().text()))
            .ifPresent(replica -> replica.devices().forEach(path -> describe(server, path)));
      }
    }
    write("local storage", cluster.servers().size());
  }

  /** Adds the volume groups on that resource, and their volumes. */
  void addAbove(String resource) {
    for (ForeignServer server : cluster.servers()) {
      volumes(server)
          .filter(volume -> volume.visibility() == Lv.Visibility.VISIBLE)
          .filter(volume -> groupsOn(resource, server).contains(volume.group()))
          .forEach(volume -> volume(server, volume));
    }
    write("on " + resource, 1);
  }

  /** Without a filter the secondary sees these groups too, but on the backing disk. */
  private List<String> groupsOn(String resource, ForeignServer server) {
    return server.lvm().physicalVolumes().found().stream()
        .flatMap(List::stream)
        .filter(
            pv ->
                cluster
                    .resourceBelow(pv.path())
                    .filter(it -> it.name().equals(resource))
                    .isPresent())
        .flatMap(pv -> pv.group().stream())
        .toList();
  }

  /** The layer or disk that stands for a backing disk; only after {@link #addBelow}. */
  String backing(NodeName node, String disk) {
    return namesByPath.getOrDefault(node + " " + disk, YamlScalars.text(disk));
  }

  /** The layer of the logical volume at that path, on whichever server has it. */
  Optional<String> layerAt(String path) {
    return cluster.servers().stream()
        .flatMap(server -> volumeAt(server, ForeignCluster.linkOf(path)).stream())
        .flatMap(
            volume -> Stream.ofNullable(namesByObject.get(volume.group() + "/" + volume.name())))
        .findFirst();
  }

  private String describe(ForeignServer server, String path) {
    BlockDevices blocks = server.facts().blocks();
    Optional<BlockDevices.Device> device = blocks.behind(path);
    String name =
        cluster
            .drbd()
            .owner(path)
            .map(DrbdConf.Resource::name)
            .or(() -> volumeAt(server, path).flatMap(volume -> volume(server, volume)))
            .or(() -> device.flatMap(found -> array(server, found)))
            .orElseGet(() -> disk(server, path));
    namesByPath.put(server.name() + " " + path, name);
    return name;
  }

  private static String disk(ForeignServer server, String path) {
    BlockDevices blocks = server.facts().blocks();
    return YamlScalars.text(
        blocks.behind(path).flatMap(found -> ServerDisk.lastingName(found, blocks)).orElse(path));
  }

  /** The devices below an existing volume group stay the administrator's. */
  private String physicalVolume(ForeignServer server, String group, String path) {
    return cluster.hasOtherUses(group) ? disk(server, path) : describe(server, path);
  }

  private Optional<String> array(ForeignServer server, BlockDevices.Device device) {
    if (!RAID_LEVELS.contains(device.type())) {
      return Optional.empty();
    }
    // the link is /dev/md/NAME, or /dev/md/HOST:NAME; an array without a name has its number there
    String name =
        server.facts().blocks().paths(device).stream()
            .filter(path -> path.startsWith("/dev/md/"))
            .map(path -> path.replaceFirst(".*[/:]", ""))
            .filter(LayerName::isValid)
            .findFirst()
            .orElse("");
    if (name.isEmpty() || name.matches("md\\d+")) {
      draft.leave(
          "%s %s (an array without a name is treated as a disk)"
              .formatted(device.type(), device.path()));
      return Optional.empty();
    }
    List<String> members =
        new ArrayList<>(device.parents().stream().map(member -> describe(server, member)).toList());
    if (device.type().equals("raid1")) {
      // a replaced disk is listed last, so the nodes would seem to differ
      members.sort(Comparator.naturalOrder());
    }
    return add(server, "md " + name, name, new Found(device.type(), members, List.of()));
  }

  private static Stream<Lv> volumes(ForeignServer server) {
    return server.lvm().volumes().found().stream().flatMap(List::stream);
  }

  private static Optional<Lv> volume(ForeignServer server, String group, String name) {
    return volumes(server)
        .filter(it -> it.group().equals(group) && it.name().equals(name))
        .findFirst();
  }

  private static Optional<Lv> volumeAt(ForeignServer server, String path) {
    BlockDevices blocks = server.facts().blocks();
    Set<String> paths = blocks.behind(path).map(blocks::paths).orElse(Set.of(path));
    return volumes(server)
        .filter(it -> paths.contains("/dev/" + it.group() + "/" + it.name()))
        .findFirst();
  }

  private Optional<String> volume(ForeignServer server, Lv volume) {
    String object = volume.group() + "/" + volume.name();
    List<String> size = List.of("size: " + volume.size().exactText());
    Optional<Found> found =
        switch (volume.origin().isPresent() && !volume.type().equals("cache")
            ? "snapshot"
            : volume.type()) {
          case "linear" ->
              group(server, volume.group()).map(vg -> new Found("lv", List.of(vg), size));
          case "thin-pool" ->
              group(server, volume.group()).map(vg -> new Found("thinpool", List.of(vg), size));
          case "thin" ->
              volume
                  .pool()
                  .flatMap(pool -> volume(server, volume.group(), pool))
                  .flatMap(pool -> volume(server, pool))
                  .map(pool -> new Found("thin", List.of(pool), size));
          case "cache" ->
              group(server, volume.group())
                  .flatMap(
                      vg -> cached(server, volume).map(keys -> new Found("lv", List.of(vg), keys)));
          default -> Optional.empty();
        };
    if (found.isEmpty()) {
      draft.leave(
          "logical volume %s (%s)"
              .formatted(object, volume.origin().map(_ -> "a snapshot").orElse(volume.type())));
    }
    return found.flatMap(layer -> add(server, object, volume.name(), layer));
  }

  /** The keys of a volume with a cache pool, whose parts LVM names by suffixes (lvmcache(7)). */
  private Optional<List<String>> cached(ForeignServer server, Lv volume) {
    Optional<Lv> slow = volume(server, volume.group(), volume.name() + "_corig");
    Optional<Lv> fast =
        volume.pool().flatMap(pool -> volume(server, volume.group(), pool + "_cdata"));
    if (slow.isEmpty() || fast.isEmpty() || volume.cache().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        List.of(
            "on: " + devices(server, slow.get()),
            "size: " + volume.size().exactText(),
            "cache: { on: %s, size: %s, mode: %s }"
                .formatted(
                    devices(server, fast.get()),
                    fast.get().size().exactText(),
                    volume.cache().get().mode())));
  }

  private String devices(ForeignServer server, Lv volume) {
    return PerNodeValue.text(
        volume.devices().stream().map(pv -> physicalVolume(server, volume.group(), pv)).toList());
  }

  private Optional<String> group(ForeignServer server, String name) {
    List<String> members =
        server.lvm().physicalVolumes().found().stream()
            .flatMap(List::stream)
            .filter(pv -> pv.group().equals(Optional.of(name)))
            .map(pv -> physicalVolume(server, name, pv.path()))
            .toList();
    List<String> keys = cluster.hasOtherUses(name) ? List.of("existing: true") : List.of();
    return add(server, "vg " + name, name, new Found("vg", members, keys));
  }

  /** A layer has the name of its object, so two objects of one name cannot both be described. */
  private Optional<String> add(ForeignServer server, String object, String name, Found found) {
    if (!namesByObject.containsKey(object)) {
      if (!draft.claim(name)) {
        draft.leave(
            "%s %s (its name is invalid for a layer, or taken; it is treated as a disk)"
                .formatted(found.type(), name));
        return Optional.empty();
      }
      namesByObject.put(object, name);
      pending.put(name, new LinkedHashMap<>());
    }
    Optional.ofNullable(pending.get(name)).ifPresent(nodes -> nodes.put(server.name(), found));
    return Optional.of(name);
  }

  /** Writes the pending layers; one that fewer nodes than {@code usual} have lists its nodes. */
  private void write(String why, int usual) {
    pending.forEach(
        (name, nodes) -> {
          Found first = nodes.firstEntry().getValue();
          SequencedMap<NodeName, List<String>> over = new LinkedHashMap<>();
          nodes.forEach((node, found) -> over.put(node, found.over()));
          List<String> keys =
              new ArrayList<>(List.of("type: " + first.type(), "over: " + new PerNodeValue(over)));
          if (nodes.size() < usual) {
            keys.add("nodes: " + nodes.keySet());
          }
          keys.addAll(first.keys());
          draft.layers.add(name, why, keys.toArray(String[]::new));
          nodes.forEach(
              (node, found) -> {
                if (!found.type().equals(first.type()) || !found.keys().equals(first.keys())) {
                  draft.leave(
                      "%s differs on %s: %s, %s"
                          .formatted(name, node, found.type(), String.join(", ", found.keys())));
                }
              });
        });
    pending.clear();
  }
}
