package io.cairn.graph;

import io.cairn.graph.name.LayerName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The DRBD resources that are primary on the same node, because services depend on several of them.
 * Any other resource is the only member of its group.
 *
 * <p>The members of a larger group have the same two nodes and use protocol C; none is stacked or
 * dual-primary (FILE-170 to FILE-173).
 *
 * @param members in the order of the file, which is the order of their promotion
 */
public record DrbdGroup(List<Drbd> members) {
  public DrbdGroup {
    members = List.copyOf(members);
  }

  public boolean hasSeveral() {
    return members.size() > 1;
  }

  public Drbd first() {
    return members.getFirst();
  }

  public Drbd last() {
    return members.getLast();
  }

  /** The member that is promoted directly before that one; empty for the first. */
  public Optional<Drbd> before(Drbd member) {
    int index = members.indexOf(member);
    return index < 1 ? Optional.empty() : Optional.of(members.get(index - 1));
  }

  /** As in {@code r0 and r1}. */
  public String names() {
    return members.stream().map(each -> each.name().text()).collect(Collectors.joining(" and "));
  }

  /** Unites the sets that have an element in common, directly or through other sets. */
  public static <T> List<Set<T>> unite(Collection<? extends Set<T>> sets) {
    List<Set<T>> united = new ArrayList<>();
    for (Set<T> set : sets) {
      Set<T> union = new HashSet<>(set);
      united.stream().filter(other -> !Collections.disjoint(other, set)).forEach(union::addAll);
      united.removeIf(union::containsAll);
      united.add(union);
    }
    return united;
  }

  /** The groups with several members, by the name of each member. */
  static Map<LayerName, DrbdGroup> byMember(Collection<Layer> layers, Stacking stacking) {
    List<Set<Drbd>> needed =
        layers.stream()
            .filter(Service.class::isInstance)
            .map(service -> resourcesBelow(service, stacking))
            .filter(resources -> resources.size() > 1)
            .toList();
    Map<LayerName, DrbdGroup> groups = new HashMap<>();
    for (Set<Drbd> members : unite(needed)) {
      DrbdGroup group =
          new DrbdGroup(layers.stream().filter(members::contains).map(Drbd.class::cast).toList());
      members.forEach(member -> groups.put(member.name(), group));
    }
    return groups;
  }

  private static Set<Drbd> resourcesBelow(Layer service, Stacking stacking) {
    return Stacking.lower(service).stream()
        .flatMap(lower -> stacking.mobility(lower).resource().stream())
        .collect(Collectors.toSet());
  }
}
