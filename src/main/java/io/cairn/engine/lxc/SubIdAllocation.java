package io.cairn.engine.lxc;

import io.cairn.contract.Context;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.ManagedFile;
import io.cairn.graph.Lxc;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The subordinate ID ranges of a node (subuid(5), subgid(5)), and the choice of a range that
 * belongs to root or is free on all nodes.
 */
record SubIdAllocation(List<Entry> entries) {
  static final List<String> FILES = List.of("/etc/subuid", "/etc/subgid");

  SubIdAllocation {
    entries = List.copyOf(entries);
  }

  /** A line {@code owner:start:count}. */
  record Entry(String file, String owner, long start, long count) {
    boolean isRoot() {
      return owner.equals("root") || owner.equals("0");
    }

    boolean overlaps(IdRange range) {
      return start < range.start() + IdRange.COUNT && range.start() < start + count;
    }

    boolean holds(IdRange range) {
      return start <= range.start() && range.start() + IdRange.COUNT <= start + count;
    }
  }

  static SubIdAllocation of(NodeFacts facts) {
    List<Entry> entries = new ArrayList<>();
    for (String file : FILES) {
      facts.file(file).found().stream()
          .flatMap(String::lines)
          .map(line -> line.split(":"))
          .filter(f -> f.length == 3 && f[1].matches("\\d{1,10}") && f[2].matches("\\d{1,10}"))
          .map(f -> new Entry(file, f[0], Long.parseLong(f[1]), Long.parseLong(f[2])))
          .forEach(entries::add);
    }
    return new SubIdAllocation(entries);
  }

  /** Whether both files allocate the range to root. */
  boolean isRoots(IdRange range) {
    return FILES.stream().allMatch(file -> isRoots(range, file));
  }

  private boolean isRoots(IdRange range, String file) {
    return entries.stream()
        .anyMatch(entry -> entry.file().equals(file) && entry.isRoot() && entry.holds(range));
  }

  /** Another user who has IDs in that range. */
  Optional<String> otherOwner(IdRange range) {
    return entries.stream()
        .filter(entry -> !entry.isRoot() && entry.overlaps(range))
        .map(Entry::owner)
        .findFirst();
  }

  /** The range's line for that file, as a marked block. */
  static ManagedFile block(String file, IdRange range) {
    return ManagedFile.block(file, "lxc", range.line());
  }

  /** The files that do not allocate the range to root yet. */
  List<String> missing(IdRange range) {
    return FILES.stream().filter(file -> !isRoots(range, file)).toList();
  }

  /**
   * The range for all unprivileged containers. First choice is the range that existing containers
   * use, whoever owns it on a node that was added later. Otherwise it is the lowest that some node
   * has allocated to root, or else the lowest of all, that belongs to no other user on any
   * reachable node.
   */
  static IdRange choose(Context context) {
    Optional<IdRange> used = inUse(context).stream().findFirst();
    if (used.isPresent()) {
      return used.get();
    }
    Set<IdRange> candidates = new LinkedHashSet<>();
    List<SubIdAllocation> nodes = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context.facts(node).map(SubIdAllocation::of).ifPresent(nodes::add);
    }
    nodes.stream()
        .flatMap(node -> node.entries().stream())
        .filter(entry -> entry.isRoot() && entry.count() >= IdRange.COUNT)
        .map(entry -> new IdRange(entry.start()))
        .forEach(candidates::add);
    IdRange range = IdRange.FIRST;
    for (int i = 0; i < 1000; i++) {
      candidates.add(range);
      range = range.next();
    }
    return candidates.stream()
        .filter(candidate -> nodes.stream().allMatch(n -> n.otherOwner(candidate).isEmpty()))
        .findFirst()
        .orElse(IdRange.FIRST);
  }

  private static Set<IdRange> inUse(Context context) {
    Set<IdRange> used = new LinkedHashSet<>();
    for (Lxc layer : LxcProbes.all(context.cluster())) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        context
            .facts(node)
            .flatMap(facts -> ContainerConfig.idRange(facts, layer, context.cluster()))
            .ifPresent(used::add);
      }
    }
    return used;
  }
}
