package io.cairn.engine.gluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The change from a volume's current bricks to the declared ones; one kind at a time. */
sealed interface BrickChange {
  /** No change. */
  record None() implements BrickChange {}

  /** More replicas of each file, or more replica sets. */
  record Add(List<String> bricks, boolean addsReplicas) implements BrickChange {
    public Add {
      bricks = List.copyOf(bricks);
    }
  }

  /** The removal of whole replica sets, whose files migrate to the others. */
  record Remove(List<String> bricks) implements BrickChange {
    public Remove {
      bricks = List.copyOf(bricks);
    }
  }

  /** The replacement of one brick, which is healed from the rest of its set. */
  record Replace(String old, String by) implements BrickChange {}

  /** A change that takes more than one step, or that GlusterFS cannot make. */
  record Unclear() implements BrickChange {}

  /**
   * Compares replica sets, because GlusterFS appends new ones whatever their position in the file.
   *
   * @param there the volume's current bricks, by replica set
   * @param replicaCount the number of bricks in each of these sets
   */
  static BrickChange between(
      List<String> there, int replicaCount, List<String> wanted, int replica) {
    List<List<String>> old = sets(there, replicaCount);
    List<List<String>> now = sets(wanted, replica);
    if (replica > replicaCount) {
      return addedReplicas(old, now);
    }
    if (replica < replicaCount) {
      return new Unclear();
    }
    List<List<String>> gone = without(old, now);
    List<List<String>> more = without(now, old);
    if (gone.isEmpty() && more.isEmpty()) {
      return new None();
    }
    if (gone.isEmpty() && isNew(more, there)) {
      return new Add(joined(more), false);
    }
    if (more.isEmpty()) {
      return new Remove(joined(gone));
    }
    return gone.size() == 1 && more.size() == 1
        ? replace(gone.getFirst(), more.getFirst(), there)
        : new Unclear();
  }

  private static BrickChange addedReplicas(List<List<String>> old, List<List<String>> now) {
    List<String> more = new ArrayList<>();
    for (List<String> set : old) {
      List<List<String>> larger = now.stream().filter(each -> each.containsAll(set)).toList();
      if (larger.size() != 1) {
        return new Unclear();
      }
      larger.getFirst().stream().filter(brick -> !set.contains(brick)).forEach(more::add);
    }
    return old.size() == now.size() ? new Add(more, true) : new Unclear();
  }

  private static BrickChange replace(List<String> old, List<String> now, List<String> there) {
    List<String> gone = old.stream().filter(brick -> !now.contains(brick)).toList();
    List<String> more = now.stream().filter(brick -> !old.contains(brick)).toList();
    // the new brick is healed from the rest of the set
    return gone.size() == 1 && old.size() > 1 && !there.contains(more.getFirst())
        ? new Replace(gone.getFirst(), more.getFirst())
        : new Unclear();
  }

  private static boolean isNew(List<List<String>> sets, List<String> there) {
    return sets.stream().flatMap(List::stream).noneMatch(there::contains);
  }

  private static List<String> joined(List<List<String>> sets) {
    return sets.stream().flatMap(List::stream).toList();
  }

  /** The sets that are not among the others, ignoring the order within a set. */
  private static List<List<String>> without(List<List<String>> sets, List<List<String>> others) {
    Set<Set<String>> known = new HashSet<>();
    others.forEach(set -> known.add(Set.copyOf(set)));
    return sets.stream().filter(set -> !known.contains(Set.copyOf(set))).toList();
  }

  private static List<List<String>> sets(List<String> bricks, int size) {
    List<List<String>> sets = new ArrayList<>();
    for (int from = 0; from < bricks.size(); from += size) {
      sets.add(bricks.subList(from, Math.min(from + size, bricks.size())));
    }
    return sets;
  }
}
