package io.cairn.engine.wireguard;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.UnitCommands;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.stream.Stream;

/** The removal of a tunnel that the cluster file no longer declares. */
final class TunnelRemoval {
  private TunnelRemoval() {}

  /** Runs after DRBD and Corosync have moved to their new addresses. */
  static Step step(TunnelPaths paths, NodeName node, Cluster cluster) {
    return Step.node("wireguard", "remove-" + paths.device(), node)
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .says(
            "Remove the tunnel " + paths.device() + " and its keys",
            "the cluster file no longer declares it")
        .guard(isUnused(paths))
        .runs(
            Command.script(
                paths
                    .template("remove.sh")
                    .withoutFinalNewline()
                    .with("back", paths.rollback())
                    .with("unit", paths.unit())
                    .with("unitFile", Units.path(paths.unit()))
                    .text()),
            UnitCommands.RELOAD)
        .needs(
            cluster.bottomUpOn(node).stream()
                .filter(Drbd.class::isInstance)
                .flatMap(
                    resource ->
                        Stream.of(
                            LayerCondition.CONFIGURED.of(resource.name(), node),
                            Condition.ready(resource.name(), node)))
                .toList())
        .needs(Condition.member(node))
        .build();
  }

  /** Asks the routing table, which also knows the peers' addresses and floating IPs. */
  private static Guard isUnused(TunnelPaths paths) {
    return Guard.that(
        "neither DRBD nor Corosync has an address in the tunnel",
        """
        subnet=$(sed -n 's/^subnet=//p' %s 2> /dev/null) || exit 0
        ! grep -h -s -o -E '([0-9]+[.]){3}[0-9]+' /etc/drbd.d/*.res /etc/corosync/corosync.conf | while read -r address; do
          ! ip route show match "$address" | grep -q -w -F "$subnet" || echo "$address is in use"
        done | grep ."""
            .formatted(paths.script()));
  }
}
