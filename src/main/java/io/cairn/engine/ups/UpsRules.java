package io.cairn.engine.ups;

import io.cairn.contract.Health;
import io.cairn.contract.NodeState;
import io.cairn.contract.UpsMarker;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import java.util.List;
import java.util.Optional;

/** The findings about a node that a power outage would not shut down in order. */
record UpsRules(NutConfig config, NodeFacts facts) {
  Optional<Finding> foreign() {
    return Optional.of(UpsFacts.of(facts).foreignFiles())
        .filter(files -> !files.isEmpty())
        .map(
            files ->
                Finding.error(Code.UPS_FOREIGN)
                    .at(Location.of(config.node()))
                    .saw(
                        String.join(", ", files),
                        "no UPS, user or monitor that Cairn did not configure")
                    .because(
                        "Cairn would replace these files, and other computers may depend on them.",
                        "Move the files away, or remove 'ups' from the cluster file."));
  }

  NodeState state() {
    if (!UpsMarker.isOn(facts)) {
      return new NodeState(config.node(), "ups", Health.ABSENT, "not configured", List.of());
    }
    return trouble(UpsFacts.of(facts))
        .map(
            found ->
                new NodeState(config.node(), "ups", Health.DEGRADED, found.seen(), List.of(found)))
        .orElseGet(
            () -> new NodeState(config.node(), "ups", Health.OK, "on line power", List.of()));
  }

  private Optional<Finding> trouble(UpsFacts seen) {
    if (!seen.stoppedUnits().isEmpty()) {
      return Optional.of(
          unwatched("stopped or disabled: " + String.join(", ", seen.stoppedUnits())));
    }
    if (seen.status().contains("OB")) {
      return Optional.of(battery("on battery"));
    }
    if (!seen.status().contains("OL")) {
      return Optional.of(unwatched(config.name() + " reports no power state"));
    }
    return seen.status().contains("RB")
        ? Optional.of(battery("the battery is worn out"))
        : Optional.empty();
  }

  private Finding unwatched(String why) {
    return Finding.warning(Code.UPS_UNWATCHED)
        .at(Location.of(config.node()))
        .saw(why, "a running monitor, and a UPS that answers")
        .because(
            "In a power outage, the node would lose power without a shutdown.",
            "'cairn apply' starts NUT. Check the cable, and on "
                + config.ups().node()
                + ":\n  journalctl --unit='nut-*'");
  }

  private Finding battery(String why) {
    return Finding.warning(Code.UPS_BATTERY)
        .at(Location.of(config.node()))
        .saw(why, "line power, and a good battery")
        .because(
            "The cluster shuts down when the battery is low.",
            "Restore the power, or replace the battery. For the remaining time, on the node:\n  upsc "
                + config.name());
  }
}
