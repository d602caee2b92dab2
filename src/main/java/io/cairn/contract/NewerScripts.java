package io.cairn.contract;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.ScriptGeneration;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The nodes whose scripts are of a later {@link ScriptGeneration} than this Cairn's. */
public record NewerScripts(Context context) {
  private Optional<Integer> on(NodeName node) {
    return context.facts(node).flatMap(ScriptGeneration::newerOn);
  }

  private List<NodeName> nodes() {
    return context.cluster().nodes().keySet().stream()
        .filter(node -> on(node).isPresent())
        .toList();
  }

  public Optional<Finding> warning() {
    return seen(
        Finding.warning(Code.NODE_NEWER_SCRIPTS)
            .because(
                "This Cairn may misjudge the nodes, and does not replace their scripts.",
                "Update Cairn on this computer."));
  }

  /** The error for steps that write a script on any node: the nodes must agree. */
  public Optional<Finding> obstacle(List<Step> steps) {
    return seen(Finding.error(Code.NODE_DOWNGRADE)
            .because(
                "Older scripts may lack corrections that protect the data.",
                "Update Cairn on this computer. To go back to this version on purpose:\n  cairn apply --downgrade"))
        .filter(
            _ ->
                steps.stream()
                    .flatMap(step -> step.commands().stream())
                    .anyMatch(
                        command ->
                            command instanceof Command.Put(var file)
                                && ScriptGeneration.isScript(file)));
  }

  private Optional<Finding> seen(Finding finding) {
    return nodes().isEmpty()
        ? Optional.empty()
        : Optional.of(
            finding
                .at(Location.of(context.cluster().name().text()))
                .saw(
                    nodes().stream()
                        .map(
                            node ->
                                "scripts of generation " + on(node).orElseThrow() + " on " + node)
                        .collect(Collectors.joining(", ")),
                    "generation " + ScriptGeneration.CURRENT + " or lower"));
  }

  /** The last steps of a downgrade, once all scripts are this Cairn's. */
  public List<Step> recordDowngrade() {
    return nodes().stream()
        .map(
            node ->
                Step.node("node", "generation", node)
                    .says(
                        "Record the generation of the node's scripts", "the scripts are downgraded")
                    .mark(PlanSymbol.CHANGE)
                    .runs(Command.script(ScriptGeneration.RECORD))
                    .build())
        .toList();
  }
}
