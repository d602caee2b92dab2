package io.cairn.engine.drbd.state;

import io.cairn.contract.Context;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The minor and TCP port of each declared resource, the same on all its nodes.
 *
 * <p>A resource keeps the numbers in its resource file. A new one gets the lowest numbers that no
 * declared or foreign resource uses on any of its nodes.
 */
public record MinorPortAllocation(Map<LayerName, Slot> slots) {
  /** The first port used in LINBIT's guides. */
  static final int FIRST_PORT = 7788;

  public MinorPortAllocation {
    // not Map.copyOf, which is slow for names that differ only in a number
    slots = Collections.unmodifiableMap(new HashMap<>(slots));
  }

  /** The minor and port of one resource. */
  public record Slot(int minor, int port) {
    public String device() {
      return "/dev/drbd" + minor;
    }
  }

  /** The minors and ports in use on one node. */
  private record Taken(Set<Integer> minors, Set<Integer> ports) {
    private Taken() {
      this(new HashSet<>(), new HashSet<>());
    }

    private void add(Slot slot) {
      minors.add(slot.minor());
      ports.add(slot.port());
    }
  }

  public Slot of(LayerName resource) {
    return Optional.ofNullable(slots.get(resource))
        .orElseThrow(
            () -> new IllegalStateException("This is a bug in Cairn: no minor for " + resource));
  }

  /** The allocation for all declared resources; other engines ask for one device at a time. */
  public static MinorPortAllocation in(Context context) {
    return context.derived().of(MinorPortAllocation.class, "", () -> of(context));
  }

  private static MinorPortAllocation of(Context context) {
    Cluster cluster = context.cluster();
    Map<NodeName, Taken> taken = new HashMap<>();
    Map<NodeName, List<ResourceFile>> files = new HashMap<>();
    for (NodeName node : cluster.nodes().keySet()) {
      Optional<DrbdFacts> facts = context.facts(node).map(DrbdFacts::new);
      List<ResourceFile> found = facts.map(DrbdFacts::files).orElseGet(List::of);
      files.put(node, found);
      taken.put(node, taken(facts, found));
    }
    Map<LayerName, Slot> slots = new LinkedHashMap<>();
    List<Drbd> fresh = new ArrayList<>();
    for (Drbd resource : DeclaredResources.all(cluster)) {
      kept(resource.name(), cluster.nodesOf(resource), files)
          .ifPresentOrElse(slot -> slots.put(resource.name(), slot), () -> fresh.add(resource));
    }
    slots.forEach(
        (name, slot) ->
            where((Drbd) cluster.layer(name), cluster, taken).forEach(node -> node.add(slot)));
    for (Drbd resource : fresh) {
      List<Taken> where = where(resource, cluster, taken);
      Slot slot = lowest(where);
      where.forEach(node -> node.add(slot));
      slots.put(resource.name(), slot);
    }
    return new MinorPortAllocation(slots);
  }

  /** Any node may become the peer of a single replica. */
  private static List<Taken> where(Drbd resource, Cluster cluster, Map<NodeName, Taken> taken) {
    return cluster.isSingle(resource)
        ? List.copyOf(taken.values())
        : cluster.nodesOf(resource).stream()
            .flatMap(node -> Stream.ofNullable(taken.get(node)))
            .toList();
  }

  private static Taken taken(Optional<DrbdFacts> facts, List<ResourceFile> files) {
    Taken taken = new Taken();
    files.forEach(
        file -> {
          taken.minors().addAll(file.minors());
          taken.ports().addAll(file.ports());
        });
    facts
        .flatMap(known -> known.proc().found())
        .ifPresent(proc -> proc.minors().forEach(minor -> taken.minors().add(minor.number())));
    return taken;
  }

  /** The numbers in the resource's own file, on the first node that has one. */
  private static Optional<Slot> kept(
      LayerName resource, List<NodeName> nodes, Map<NodeName, List<ResourceFile>> files) {
    return nodes.stream()
        .flatMap(node -> files.getOrDefault(node, List.of()).stream())
        .filter(file -> file.path().equals(DrbdPaths.resource(resource)))
        .flatMap(file -> slot(file).stream())
        .findFirst();
  }

  /** The minor and port that all hosts in the file share; empty if they differ. */
  public static Optional<Slot> slot(ResourceFile file) {
    return file.minors().size() == 1 && file.ports().size() == 1
        ? Optional.of(new Slot(file.minors().iterator().next(), file.ports().iterator().next()))
        : Optional.empty();
  }

  private static Slot lowest(List<Taken> where) {
    int minor = 0;
    while (isIn(where.stream().map(Taken::minors).toList(), minor)) {
      minor++;
    }
    int port = FIRST_PORT;
    while (isIn(where.stream().map(Taken::ports).toList(), port)) {
      port++;
    }
    return new Slot(minor, port);
  }

  private static boolean isIn(List<Set<Integer>> taken, int number) {
    return taken.stream().anyMatch(numbers -> numbers.contains(number));
  }
}
