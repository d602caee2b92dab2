package io.cairn.view.plan;

import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.name.NodeName;
import io.cairn.view.terminal.Prose;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identical steps on several nodes, in plan order, folded into one line of a plan. */
public record StepFold(List<Step> steps) {
  private record Key(
      Subject subject, PlanSymbol mark, Effect effect, String intent, List<String> diff) {}

  public static List<StepFold> of(Stream<Step> steps) {
    Map<Key, List<Step>> folded =
        steps.collect(
            Collectors.groupingBy(
                step ->
                    new Key(step.subject(), step.mark(), step.effect(), step.intent(), step.diff()),
                LinkedHashMap::new,
                Collectors.toList()));
    return folded.values().stream().map(StepFold::new).toList();
  }

  public Step first() {
    return steps.getFirst();
  }

  /** As in {@code [node1 node2]}. */
  public String nodes() {
    return steps.stream()
        .map(step -> step.node().text())
        .distinct()
        .sorted()
        .collect(Collectors.joining(" ", "[", "]"));
  }

  /** The common reason, or each reason with its nodes if they differ. */
  public String why() {
    Map<String, List<NodeName>> nodesByReason =
        steps.stream()
            .collect(
                Collectors.groupingBy(
                    step -> Prose.clause(step.why()),
                    LinkedHashMap::new,
                    Collectors.mapping(Step::node, Collectors.toList())));
    Function<Map.Entry<String, List<NodeName>>, String> reason =
        entry ->
            nodesByReason.size() == 1
                ? entry.getKey()
                : entry.getValue().stream().map(NodeName::text).collect(Collectors.joining(", "))
                    + ": "
                    + entry.getKey();
    return nodesByReason.entrySet().stream().map(reason).collect(Collectors.joining("; "));
  }
}
