package io.cairn.engine.address;

import io.cairn.contract.Context;
import io.cairn.contract.Health;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.LayerCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The move of a floating IP over a service without storage. Cairn raises the target's VRRP
 * priority, and keepalived moves the address; the service keeps running on all nodes.
 */
public record AddressMove(Vip layer, Context context) {
  /** More than the priorities of the nodes differ, and less than a failed check takes away. */
  private static final int BONUS = 50;

  /** Well above the 20 s in which a recovered service regains its priority. */
  private static final int TIMEOUT_SECONDS = 60;

  /** Whether the layer is such a floating IP. */
  public static boolean isMovable(Layer layer, Cluster cluster) {
    return layer instanceof Vip && cluster.isWithoutStorage(layer);
  }

  /**
   * The file whose number keepalived adds to the node's priority (keepalived.conf(5), track_file).
   */
  static String bonusFile(Vip layer) {
    return "/var/lib/cairn/address-" + layer.name() + ".priority";
  }

  /** The nodes that have the address now. */
  public List<NodeName> holders() {
    return new SharedAddress(layer, context).holders();
  }

  /** The reason why that node cannot take the address; empty if it can. */
  public Optional<String> obstacle(NodeName to) {
    if (!context.cluster().nodesOf(layer).contains(to)) {
      return Optional.of(to + " is not a node of " + layer.name() + ".");
    }
    return context.cluster().downFrom(layer).stream()
        .flatMap(
            each ->
                context.engines().of(each).states(context).stream()
                    .filter(state -> state.layer().equals(each.name()) && state.node().equals(to)))
        .filter(state -> state.health() != Health.OK)
        .map(state -> "%s on %s is not ready: %s.".formatted(state.layer(), to, state.detail()))
        .findFirst();
  }

  /** The steps of the move. A node that does not answer keeps its priority. */
  public List<Step> steps(NodeName to) {
    List<Step> steps = new ArrayList<>();
    Condition ranked = LayerCondition.PREFERRED.of(layer.name(), to);
    for (NodeName node : context.cluster().nodesOf(layer)) {
      if (context.facts(node).isPresent()) {
        boolean isTarget = node.equals(to);
        steps.add(
            rank("rank", node, isTarget ? BONUS : 0)
                .says(
                    isTarget ? "Raise the VRRP priority" : "Reset the VRRP priority",
                    "the address is to move")
                .provides(ranked)
                .build());
      }
    }
    steps.add(await(to).needs(ranked).build());
    return steps;
  }

  /**
   * The steps that restore the priorities of the survey, so that a failed move does not take effect
   * later. They are independent of each other.
   */
  public List<Step> rollback() {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.facts(node).isPresent())
        .map(
            node ->
                rank("restore-rank", node, bonusOf(node))
                    .says("Restore the VRRP priority", "the move has failed")
                    .build())
        .toList();
  }

  private int bonusOf(NodeName node) {
    return context
        .facts(node)
        .flatMap(facts -> facts.file(bonusFile(layer)).found())
        .map(String::strip)
        .filter(text -> text.matches("-?[0-9]{1,3}"))
        .map(Integer::parseInt)
        .orElse(0);
  }

  private Step.Builder rank(String verb, NodeName node, int bonus) {
    return Step.layer(layer.name(), verb, node)
        .mark(PlanSymbol.CHANGE)
        .runs(Command.script("echo %d > %2$s\nsync %2$s".formatted(bonus, bonusFile(layer))));
  }

  private Step.Builder await(NodeName to) {
    return Step.layer(layer.name(), "take", to)
        .says(
            "Wait until keepalived has moved " + layer.address().address() + " here",
            "connections to the previous node end then")
        .mark(PlanSymbol.CHANGE)
        .effect(Effect.DISRUPTIVE)
        .runs(
            Command.script(
                """
                waited=0
                until [ -n "$(ip -oneline address show to %s)" ]; do
                  [ $waited -lt %d ] || { journalctl --unit=%s --no-pager --lines=8 --output=cat >&2; exit 1; }
                  waited=$((waited + 1)); sleep 1
                done"""
                    .formatted(
                        layer.address().address(),
                        TIMEOUT_SECONDS,
                        AddressUnit.name(layer, context.cluster()))));
  }
}
