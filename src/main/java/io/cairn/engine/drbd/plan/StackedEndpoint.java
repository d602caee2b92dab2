package io.cairn.engine.drbd.plan;

import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;

/**
 * The endpoint of a stacked resource on a pair of nodes. It is up on the primary of the lower
 * resource, and follows that role.
 *
 * @param view of the upper resource
 * @param node one of the pair
 */
public record StackedEndpoint(ResourceView view, NodeName node, LayerName lower) {

  /** The steps that promote the lower resource, then bring the stacked one up on this node. */
  public List<Step> started(List<Step> promoteLower) {
    List<Step> steps = new ArrayList<>(promoteLower);
    steps.add(bringUp());
    if (isFarThere()) {
      steps.add(connect());
    }
    return List.copyOf(steps);
  }

  /** The steps that take the stacked resource down, then demote the lower one. */
  public List<Step> stopped(Step demoteLower) {
    return List.of(takeDown(), demoteLower);
  }

  Step bringUp() {
    return Step.layer(view.name(), "up", node)
        .says("Bring the stacked resource up, over " + lower, "this node is now the pair's primary")
        .runs(DrbdCommands.bringUp(view.name(), List.of()))
        .check(view.guards().isUp())
        .needs(Condition.active(lower, node))
        .provides(DrbdPlanner.up(view.name(), node))
        .build();
  }

  private boolean isFarThere() {
    return view.seen().stream()
        .anyMatch(
            on -> on.minor().isPresent() && !on.node().equals(view.near().orElseThrow().active()));
  }

  private Step connect() {
    return Step.layer(view.name(), "connect", node)
        .says(
            "Wait until the stacked resource is connected to the third node",
            "the resource came up here")
        .runs(view.waits().connection(), view.waits().sync())
        .check(view.guards().isTheOneMeant())
        .check(view.guards().isConnected())
        .needs(DrbdPlanner.up(view.name(), node))
        .provides(Condition.ready(view.name(), node))
        .build();
  }

  private Step takeDown() {
    return Step.layer(view.name(), "down", node)
        .says(
            "Take the stacked resource down, and remove its floating IP",
            "it moves to the other node of the pair")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(Command.exec("systemctl", "stop", DrbdPaths.upUnit(view.name())))
        .check(view.guards().isDown())
        .needs(Condition.stopped(view.name(), node))
        .provides(DrbdRemoval.down(view.name(), node))
        .build();
  }
}
