package io.cairn.view.status;

import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The differences between the nodes and the cluster file, expressed as plan steps.
 *
 * @param steps the whole plan; empty if an error prevents planning
 * @param known whether there is a plan; without one the differences are unknown
 */
public record Differences(List<Step> steps, Knowledge known) {
  /** No differences. */
  public static final Differences NONE = new Differences(List.of(), Knowledge.PLANNED);

  public Differences {
    steps = List.copyOf(steps);
  }

  /** The availability of a plan. */
  public enum Knowledge {
    /** There is a plan. */
    PLANNED,
    /** An error prevents planning. */
    REFUSED
  }

  /** The differences according to the plan of the whole cluster. */
  public static Differences of(Planner.Result planned) {
    return planned.isRefused()
        ? new Differences(List.of(), Knowledge.REFUSED)
        : new Differences(planned.plan().steps(), Knowledge.PLANNED);
  }

  public boolean isEmpty() {
    return steps.isEmpty();
  }

  /** The steps about the layer, on all its nodes. */
  public List<Step> of(LayerName layer) {
    return steps.stream()
        .filter(step -> step.subject().equals(new Subject.OfLayer(layer)))
        .toList();
  }

  /** As in {@code + 3 to create, ~ 1 to change}; empty without differences. */
  public Optional<String> of(LayerName layer, NodeName node) {
    return words(of(layer).stream().filter(step -> step.node().equals(node)).toList());
  }

  /** The summary of the steps for the node's own settings, excluding its layers. */
  public Optional<String> of(NodeName node) {
    return words(
        steps.stream()
            .filter(step -> step.node().equals(node) && step.subject() instanceof Subject.OfNode)
            .toList());
  }

  private static Optional<String> words(List<Step> steps) {
    Map<PlanSymbol, Integer> counts = new EnumMap<>(PlanSymbol.class);
    steps.forEach(step -> counts.merge(step.mark(), 1, Integer::sum));
    List<String> words = new ArrayList<>();
    counts.forEach((mark, count) -> words.add(mark.sign() + " " + count + " to " + verb(mark)));
    return Optional.of(words.stream().collect(Collectors.joining(", ")))
        .filter(text -> !text.isEmpty());
  }

  private static String verb(PlanSymbol mark) {
    return switch (mark) {
      case CREATE -> "create";
      case CHANGE -> "change";
      case DESTROY -> "destroy";
    };
  }
}
