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

/** The steps for the rehearsals of one service on one node. */
public record RehearsalPlanner(RehearsedService service, NodeName node, Context context) {
  /** Empty if the rehearsal is set up as declared, or the node has not answered. */
  public Optional<Step> install() {
    return context.facts(node).filter(facts -> !isInstalled(facts)).map(this::install);
  }

  private boolean isInstalled(NodeFacts facts) {
    RehearsalFacts seen = RehearsalFacts.of(service.name(), facts);
    return files().all(node, context).stream().allMatch(file -> file.isIn(facts))
        && Set.copyOf(seen.enabled()).equals(Set.copyOf(files().enabled()))
        && seen.isScheduled();
  }

  private Step install(NodeFacts facts) {
    boolean exists = LayerScripts.REHEARSAL.on(facts).contains(service.name());
    return Step.layer(service.name(), "rehearsal", node)
        .says(
            "Rehearse on the standby " + files().schedule().words(),
            exists ? "not as declared" : "the service has 'rehearse'")
        .mark(exists ? PlanSymbol.CHANGE : PlanSymbol.CREATE)
        .runs(files().all(node, context).stream().map(Command::put).toList())
        .runs(
            UnitCommands.enable(files().enabled().toArray(String[]::new)),
            UnitCommands.RELOAD,
            Command.exec("systemctl", "restart", "--", files().timer()))
        .needs(NodeCondition.PACKAGES.on(node), LayerCondition.INSTALLED.of(service.name(), node))
        .build();
  }

  /** Ends when the rehearsal has ended, whatever its verdict. */
  public Step run() {
    return Step.layer(service.name(), "rehearse", node)
        .says("Start a copy of " + service.layer().unit() + " on a snapshot", "requested")
        .runs(Command.exec("systemctl", "start", "--", files().job()))
        .build();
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
    return new RehearsalFiles(service);
  }
}
