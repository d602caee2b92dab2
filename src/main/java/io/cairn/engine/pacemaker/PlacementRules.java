package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for an administrator's own changes to the CIB that keep a resource from changing its
 * node.
 */
record PlacementRules(Context context, Drbd resource, PacemakerFacts seen) {
  /**
   * A constraint left by {@code crm_resource --move} or {@code --ban} (Pacemaker,
   * tools/crm_resource_ban.c), or an infinite preference.
   */
  Optional<Finding> pinned() {
    List<String> pins =
        foreignConstraints()
            .filter(PlacementRules::isPin)
            .map(each -> each.attribute("id"))
            .toList();
    if (pins.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.warning(Code.HA_PINNED)
            .at(Location.of(resource.name()))
            .saw(String.join(", ", pins), "no constraint from a manual move or ban")
            .because(
                "A ban holds even if no other node is left, and a preference undoes 'cairn move'.",
                "Delete the constraint. If its ID begins with cli-, on any node:\n  crm_resource --clear --resource "
                    + Cib.placed(resource)));
  }

  private static boolean isPin(CibElement constraint) {
    return constraint.attribute("id").startsWith("cli-")
        || (constraint.tag().equals("rsc_location")
            && constraint.attributes().containsKey("rsc")
            && constraint.attribute("score").matches("\\+?INFINITY"));
  }

  /** The scheduler's verdict. A node that is away or in standby has a finding of its own. */
  Optional<Finding> noFailover() {
    if (!nodes().allMatch(node -> seen.sees(node) && !seen.isAside(node))) {
      return Optional.empty();
    }
    return simulations()
        .flatMap(each -> each.problem(resource).map(why -> noFailover(each.node(), why)).stream())
        .findFirst();
  }

  /**
   * The finding with which Pacemaker would undo a move. Fail counts are no obstacle: a move clears
   * them.
   */
  Optional<Finding> moveObstacle() {
    boolean isConstrained =
        foreignConstraints().findAny().isPresent()
            && simulations().anyMatch(each -> each.strands(resource));
    return pinned().or(() -> isConstrained ? noFailover() : Optional.empty());
  }

  private Finding noFailover(NodeName node, String why) {
    List<String> constraints = foreignConstraints().map(each -> each.attribute("id")).toList();
    String suspects =
        constraints.isEmpty()
            ? ""
            : "; constraints that are not Cairn's: " + String.join(", ", constraints);
    return Finding.warning(Code.HA_NO_FAILOVER)
        .at(Location.of(resource.name()))
        .saw(why + suspects, "fencing, and a start on another node")
        .because(
            "A failover cannot be relied on. The usual cause is a constraint, a node attribute or a cluster option in the CIB.",
            "'cairn apply' restores Cairn's own settings; remove any other yourself. To see the scheduler's scores, on any node:\n  crm_simulate --live-check --simulate --show-scores --node-fail "
                + node);
  }

  private Stream<NodeName> nodes() {
    return context.cluster().nodesOf(resource).stream();
  }

  private Stream<SimulatedFailure> simulations() {
    return nodes().flatMap(node -> SimulatedFailure.of(node, context).stream());
  }

  /** The administrator's constraints that may apply to the resource. */
  private Stream<CibElement> foreignConstraints() {
    return seen.configuration().stream()
        .flatMap(all -> all.all("constraints").stream())
        .flatMap(all -> all.inner().stream())
        .filter(constraint -> !constraint.isOurs() && mayNameResource(constraint));
  }

  private boolean mayNameResource(CibElement element) {
    return element.attributes().containsKey("rsc-pattern")
        || element.attributes().containsValue(Cib.id(resource))
        || element.attributes().containsValue(Cib.placed(resource))
        || element.inner().stream().anyMatch(this::mayNameResource);
  }
}
