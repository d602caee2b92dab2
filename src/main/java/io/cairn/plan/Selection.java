package io.cairn.plan;

import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The requested part of a plan (decision 0006). Without named nodes it covers all nodes, and
 * without named layers everything on those nodes; with both, those layers on those nodes.
 *
 * @param nodes in the order in which they were named
 * @param layers in the order in which they were named
 */
public record Selection(Set<NodeName> nodes, Set<LayerName> layers) {
  public static final Selection ALL = new Selection(Set.of(), Set.of());

  public Selection {
    nodes = Collections.unmodifiableSet(new LinkedHashSet<>(nodes));
    layers = Collections.unmodifiableSet(new LinkedHashSet<>(layers));
  }

  /** Whether the selection is unrestricted. */
  public boolean isAll() {
    return nodes.isEmpty() && layers.isEmpty();
  }

  /** Whether the node is selected. */
  public boolean covers(NodeName node) {
    return nodes.isEmpty() || nodes.contains(node);
  }

  /** Whether the layer is selected. */
  public boolean covers(LayerName layer) {
    return layers.isEmpty() || layers.contains(layer);
  }

  private boolean names(Step step) {
    boolean named =
        switch (step.subject()) {
          case Subject.OfLayer(var layer) -> covers(layer);
          case Subject.OfNode _ -> layers.isEmpty();
        };
    return named && covers(step.node());
  }

  /**
   * The selected steps, with their dependencies on any node and the steps that must follow them.
   *
   * <p>Every step comes with its dependencies, so a partial plan can only leave a state that an
   * interrupted run could also leave.
   */
  public PartialPlan of(Plan plan, Cluster cluster) {
    return isAll()
        ? new PartialPlan(plan, List.of(), List.of())
        : new Closure(plan, cluster).part(plan.steps().stream().filter(this::names).toList());
  }

  /** The closure of the named steps: everything that has to run with them. */
  private record Closure(Plan plan, Cluster cluster, Map<String, Step> byId) {
    Closure(Plan plan, Cluster cluster) {
      this(plan, cluster, new LinkedHashMap<>());
      plan.steps().forEach(step -> byId.put(step.id(), step));
    }

    PartialPlan part(List<Step> named) {
      Set<String> kept = new HashSet<>();
      Deque<Step> open = new ArrayDeque<>(named);
      while (!open.isEmpty()) {
        Step step = open.pop();
        if (kept.add(step.id())) {
          needed(step).forEach(open::push);
          following(step).forEach(open::push);
        }
      }
      return new PartialPlan(
          plan.only(kept),
          plan.steps().stream()
              .filter(step -> kept.contains(step.id()) && !named.contains(step))
              .toList(),
          plan.steps().stream().filter(step -> !kept.contains(step.id())).toList());
    }

    private List<Step> needed(Step step) {
      return plan.after(step.id()).stream()
          .flatMap(id -> Stream.ofNullable(byId.get(id)))
          .filter(before -> !isOrderAlone(before, step))
          .toList();
    }

    /** A layer that was stopped is started again only by the steps that wait for the stop. */
    private List<Step> following(Step step) {
      return step.provides().stream().anyMatch(this::isStop)
          ? plan.steps().stream().filter(s -> plan.after(s.id()).contains(step.id())).toList()
          : List.of();
    }

    private boolean isStop(Condition condition) {
      return cluster.layers().keySet().stream()
          .anyMatch(
              layer ->
                  cluster.nodes().keySet().stream()
                      .anyMatch(node -> condition.equals(Condition.stopped(layer, node))));
    }

    /**
     * A layer depends on the layers below it. If it waits for one above or beside it to be active
     * (as the end of DRBD's initial sync does), that is only an ordering.
     */
    private boolean isOrderAlone(Step before, Step step) {
      if (!(step.subject() instanceof Subject.OfLayer(var name))
          || !(before.subject() instanceof Subject.OfLayer(var other))
          || !cluster.layers().containsKey(name)
          || cluster.downFrom(cluster.layer(name)).stream().anyMatch(l -> l.name().equals(other))) {
        return false;
      }
      Set<Condition> shared = new HashSet<>(step.needs());
      shared.retainAll(before.provides());
      return shared.equals(Set.of(Condition.active(other, before.node())));
    }
  }
}
