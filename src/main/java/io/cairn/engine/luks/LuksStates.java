package io.cairn.engine.luks;

import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** The status of an encrypted layer on a node. */
final class LuksStates {
  private LuksStates() {}

  static LayerState of(Luks layer, NodeName node, Context context) {
    return LuksView.of(layer, node, context)
        .map(LuksStates::of)
        .orElseGet(
            () ->
                new LayerState(
                    layer.name(),
                    node,
                    Health.UNKNOWN,
                    Activity.UNKNOWN,
                    "the node does not answer",
                    Optional.empty(),
                    List.of()));
  }

  private static LayerState of(LuksView view) {
    Optional<Finding> wrong = new LuksRules(view).finding();
    Activity activity = activity(view);
    Health health =
        wrong
            .map(
                finding ->
                    finding.severity() == Finding.Severity.ERROR ? Health.FAILED : Health.DEGRADED)
            .orElse(
                activity.isInUse() || activity.equals(Activity.STANDBY)
                    ? Health.OK
                    : Health.ABSENT);
    String key = view.facts().hasKey() ? "key ready" : "no key";
    return new LayerState(
        view.layer().name(),
        view.node(),
        health,
        activity,
        view.facts().waitsForKey() ? "waits for its key" : key,
        Optional.empty(),
        wrong.stream().toList());
  }

  private static Activity activity(LuksView view) {
    LuksFacts facts = view.facts();
    if (facts.isMapped()) {
      return Activity.inUse("unlocked");
    }
    if (facts.isSealed() && facts.hasKey() && !view.isWanted()) {
      return Activity.STANDBY;
    }
    boolean mayExist =
        facts.header() == LuksFacts.Header.LUKS
            || (facts.isSealed() && facts.header() != LuksFacts.Header.BLANK);
    return mayExist ? Activity.idle("locked") : Activity.ABSENT;
  }
}
