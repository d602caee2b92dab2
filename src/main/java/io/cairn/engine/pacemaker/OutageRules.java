package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.LayerState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * Resources that run nowhere, each with the command that starts it.
 *
 * @param seen by {@code node}
 */
record OutageRules(Context context, Members members, NodeName node, PacemakerFacts seen) {
  List<Finding> all() {
    return members.resources().stream().flatMap(resource -> stopped(resource).stream()).toList();
  }

  private Optional<Finding> stopped(Drbd resource) {
    List<LayerState> states =
        context.engines().of(resource).states(context).stream()
            .filter(state -> state.layer().equals(resource.name()))
            .toList();
    List<LayerState> left =
        states.stream().filter(state -> context.facts(state.node()).isPresent()).toList();
    if (left.isEmpty() || left.stream().anyMatch(LayerState::isInUse)) {
      return Optional.empty();
    }
    if (left.size() == states.size()) {
      return disconnected(resource, left);
    }
    NodeName survivor = left.getFirst().node();
    NodeName lost =
        states.stream()
            .map(LayerState::node)
            .filter(each -> !each.equals(survivor))
            .findFirst()
            .orElseThrow();
    boolean isStale =
        seen.isBehind(survivor, resource)
            || left.getFirst()
                .replica()
                .filter(replica -> replica.disk() == DiskState.OUTDATED)
                .isPresent();
    return Optional.of(
        isStale ? stale(resource, survivor, lost) : waiting(resource, survivor, lost));
  }

  private static Finding stale(Drbd resource, NodeName survivor, NodeName lost) {
    return Finding.warning(Code.HA_RUNS_NOWHERE)
        .at(Location.of(resource.name()))
        .saw("the replica on " + survivor + " is stale", "a primary")
        .because(
            "%s continued without %s. If possible, bring that node back.".formatted(lost, survivor),
            "If %1$s is lost for good, discard its later writes:\n  cairn failover %2$s %3$s --accept-data-loss %2$s"
                .formatted(lost, resource.name(), survivor));
  }

  private Finding waiting(Drbd resource, NodeName survivor, NodeName lost) {
    return Finding.warning(Code.HA_RUNS_NOWHERE)
        .at(Location.of(resource.name()))
        .saw(cause(resource, survivor, lost), "a primary")
        .because(
            "Pacemaker starts the resource when %s is back, or when the cause is removed."
                .formatted(lost),
            "If %1$s is off, and has not written without %3$s:\n  cairn failover %2$s %3$s"
                .formatted(lost, resource.name(), survivor));
  }

  /** Both nodes are up, and neither replica can prove that it is current. */
  private Optional<Finding> disconnected(Drbd resource, List<LayerState> states) {
    if (!states.stream()
        .allMatch(
            state ->
                isUnusable(resource, state.node())
                    || seen.isBehind(state.node(), resource)
                    || !seen.sees(state.node()))) {
      return Optional.empty();
    }
    return Optional.of(
        (isOnlyReplicaBanned(resource, states)
                ? Finding.error(Code.HA_RUNS_NOWHERE)
                : Finding.warning(Code.HA_RUNS_NOWHERE))
            .at(Location.of(resource.name()))
            .saw("no replica is known to be current", "a primary")
            .because(
                "Pacemaker starts the resource once both nodes are in its cluster, and both replicas are attached and connected.",
                "Repair the link or the disk, or start Pacemaker. If you cannot, power off the node without Pacemaker, or with the"
                    + " older or missing replica, and name the other one:\n  cairn failover %s NODE"
                        .formatted(resource.name())));
  }

  /** No plan may then rebuild the other replica from it. */
  private boolean isOnlyReplicaBanned(Drbd resource, List<LayerState> states) {
    List<LayerState> attached =
        states.stream()
            .filter(
                state -> state.replica().filter(replica -> replica.disk().isDetached()).isEmpty())
            .toList();
    return attached.size() == 1
        && seen.isBehind(attached.getFirst().node(), resource)
        && !context.mayDestroy(resource);
  }

  private boolean isUnusable(Drbd resource, NodeName of) {
    return seen.attribute(of, Cib.replica(resource)).equals(Optional.of("unusable"));
  }

  private String cause(Drbd resource, NodeName survivor, NodeName lost) {
    if (!seen.hasQuorum()) {
      return node + " has no quorum";
    }
    if (seen.isUnclean(lost)) {
      return lost + " is not fenced yet";
    }
    return isUnusable(resource, survivor)
        ? "the replica on " + survivor + " is not known to be current"
        : "Pacemaker has not started it on " + survivor;
  }
}
