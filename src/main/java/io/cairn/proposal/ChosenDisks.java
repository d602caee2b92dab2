package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices.Medium;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The free disks chosen for data, the same number on each server.
 *
 * @param data by server; of similar size
 * @param cache the SSDs that cache them if they are hard disks; otherwise none
 */
record ChosenDisks(Map<NodeName, List<ServerDisk>> data, Map<NodeName, List<ServerDisk>> cache) {
  /** The minimum size ratio of array members; the excess of a larger member is wasted. */
  private static final double SIMILAR = 0.8;

  static ChosenDisks of(List<Server> servers) {
    boolean cached =
        servers.stream()
            .allMatch(server -> has(server, Medium.ROTATING) && has(server, Medium.SOLID));
    return new ChosenDisks(
        evenly(servers, cached ? List.of(Medium.ROTATING) : List.of(Medium.values())),
        cached ? firstTwo(evenly(servers, List.of(Medium.SOLID))) : Map.of());
  }

  /** Two mirrored SSDs give the cache enough redundancy and space. */
  private static Map<NodeName, List<ServerDisk>> firstTwo(Map<NodeName, List<ServerDisk>> disks) {
    disks.replaceAll((_, all) -> all.subList(0, Math.min(2, all.size())));
    return disks;
  }

  private static boolean has(Server server, Medium medium) {
    return server.disks().stream().anyMatch(disk -> disk.isFree() && disk.medium() == medium);
  }

  /** The largest disks of each server, as many as the server with the fewest has. */
  private static Map<NodeName, List<ServerDisk>> evenly(List<Server> servers, List<Medium> media) {
    Map<NodeName, List<ServerDisk>> similar = new LinkedHashMap<>();
    servers.forEach(server -> similar.put(server.name(), similar(server, media)));
    int count = similar.values().stream().mapToInt(List::size).min().orElse(0);
    similar.replaceAll((_, disks) -> disks.subList(0, count));
    return similar;
  }

  private static List<ServerDisk> similar(Server server, List<Medium> media) {
    List<ServerDisk> free =
        server.disks().stream()
            .filter(ServerDisk::isFree)
            .filter(disk -> media.contains(disk.medium()))
            .sorted(Comparator.comparing(ServerDisk::size).reversed())
            .toList();
    return free.stream()
        .filter(disk -> disk.size().bytes() >= free.getFirst().size().bytes() * SIMILAR)
        .toList();
  }

  boolean isCached() {
    return !cache.isEmpty();
  }

  /** The number of data disks per server. */
  int width() {
    return data.values().iterator().next().size();
  }

  /** The number of cache disks per server. */
  int cacheWidth() {
    return cache.values().iterator().next().size();
  }

  /** The smallest disk of the cache. */
  Size smallestCache() {
    return cache.values().stream()
        .flatMap(List::stream)
        .map(ServerDisk::size)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  boolean uses(NodeName server, ServerDisk disk) {
    return data.getOrDefault(server, List.of()).contains(disk)
        || cache.getOrDefault(server, List.of()).contains(disk);
  }
}
