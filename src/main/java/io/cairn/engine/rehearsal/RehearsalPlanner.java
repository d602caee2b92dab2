package io.cairn.engine.rehearsal;

import io.cairn.contract.Context;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.Optional;
import java.util.Set;

/** The steps for the rehearsals of one workload on one node. */
public record RehearsalPlanner(RehearsedWorkload workload, NodeName node, Context context) {
  /** Empty if the rehearsal is set up as declared, or the node has not answered. */
  public Optional<Step> install() {
    return context.facts(node).filter(facts -> !isInstalled(facts)).map(this::install);
  }

  private boolean isInstalled(NodeFacts facts) {
    RehearsalFacts seen = RehearsalFacts.of(workload.name(), facts);
    return files().all(node, context).stream().allMatch(file -> file.isIn(facts))
        && Set.copyOf(seen.enabled()).equals(Set.copyOf(files().enabled()))
        && seen.isScheduled();
  }

  private Step install(NodeFacts facts) {
    boolean exists = LayerScripts.REHEARSAL.on(facts).contains(workload.name());
    return Step.layer(workload.name(), "rehearsal", node)
        .says(
            "Rehearse on the standby " + files().schedule().words(),
            exists ? "not as declared" : "the layer has 'rehearse'")
        .mark(exists ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
        .runs(files().all(node, context).stream().map(Command::put).toList())
        .runs(
            UnitCommands.enable(files().enabled().toArray(String[]::new)),
            UnitCommands.RELOAD,
            Command.exec("systemctl", "restart", "--", files().timer()))
        .needs(NodeCondition.PACKAGES.on(node), LayerCondition.INSTALLED.of(workload.name(), node))
        .build();
  }

  /**
   * Ends when the rehearsal has ended, whatever its verdict. A stop of the unit cancels the job,
   * before the script has cleaned up.
   */
  public Step run() {
    return Step.layer(workload.name(), "rehearse", node)
        .says("Start a copy of " + workload.name() + " on a snapshot", "requested")
        .runs(
            Command.script(
                """
                systemctl start -- %1$s || [ -e %2$s.inconclusive ] || exit
                while [ "$(systemctl is-active -- %1$s)" = deactivating ]; do sleep 1; done"""
                    .formatted(files().job(), files().records())))
        .build();
  }

  /** The results so far; empty if the node has not answered that survey. */
  public Optional<RehearsalReport> report(Context survey) {
    return RehearsalReport.of(workload, node, survey);
  }

  /** The script on the node knows the units, also when the file no longer does. */
  static Step remove(LayerName layer, NodeName node) {
    return Step.node("rehearsal", "remove-" + layer, node)
        .says("Remove the rehearsal of " + layer, "the file no longer declares it")
        .mark(PlanSymbol.CHANGE)
        .runs(Command.exec("sh", LayerScripts.REHEARSAL.path(layer), "remove"))
        .build();
  }

  private RehearsalFiles files() {
    return new RehearsalFiles(workload);
  }
}
