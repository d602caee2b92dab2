package io.cairn.cli;

import io.cairn.contract.Activatable;
import io.cairn.contract.Activity;
import io.cairn.contract.Context;
import io.cairn.contract.FakeLayerEngine;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Guard;
import io.cairn.contract.step.NodeCondition;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.diagnostic.TestCode;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Reply;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An engine for every layer, that only leaves marks: {@code NODE/LAYER} where a layer is built,
 * {@code NODE/LAYER.active} where it is in use, {@code NODE/tools} for what all of them need. Where
 * there is {@code NODE/curtain}, nothing is seen of what lies over a layer out of use.
 */
final class Chalk implements FakeLayerEngine, Activatable {
  private final Path nodes;

  /** Over a folder with a folder for each node. */
  Chalk(Path nodes) {
    this.nodes = nodes;
  }

  @Override
  public String name() {
    return "chalk";
  }

  @Override
  public boolean owns(Layer layer) {
    return true;
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return List.of(new Probe("chalk:marks", "ls " + nodes.resolve(node.text())));
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      if (!isMarked(context, node, "tools")) {
        steps.add(
            mark(Step.node("tools", "write", node), node, "tools")
                .says("Fetch chalk", "there is none")
                .provides(NodeCondition.TOOLS.on(node))
                .build());
      }
    }
    for (Layer layer : context.cluster().bottomUp()) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        if (!isMarked(context, node, layer.name().text())) {
          steps.add(make(layer, node, context));
        }
      }
      for (NodeName node : context.activeOn(layer)) {
        if (!isMarked(context, node, layer.name() + ".active") && isSeen(layer, node, context)) {
          steps.addAll(start(layer, node, context));
        }
      }
    }
    return steps;
  }

  private static boolean isSeen(Layer layer, NodeName node, Context context) {
    return !isMarked(context, node, "curtain")
        || context.cluster().lowerLayers(layer).stream()
            .allMatch(lower -> isMarked(context, node, lower.name() + ".active"));
  }

  private Step make(Layer layer, NodeName node, Context context) {
    return mark(Step.layer(layer.name(), "make", node), node, layer.name().text())
        .says("Draw it", "it is not there")
        .needs(NodeCondition.TOOLS.on(node))
        .needs(context.belowReady(layer, node))
        .provides(Condition.ready(layer.name(), node))
        .build();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    Step.Builder step =
        mark(Step.layer(layer.name(), "start", node), node, layer.name() + ".active")
            .says("Use it", "it is not in use")
            .provides(Condition.active(layer.name(), node));
    for (Layer lower : context.cluster().lowerLayers(layer)) {
      step.needs(Condition.active(lower.name(), node));
    }
    for (NodeName peer : context.cluster().nodesOf(layer)) {
      step.needs(Condition.ready(layer.name(), peer));
    }
    return List.of(step.build());
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    Step.Builder step =
        Step.layer(layer.name(), "stop", node)
            .says("Leave it", "it is in use")
            .mark(PlanSymbol.CHANGE)
            .runs(Command.exec("rm", "-f", path(node, layer.name() + ".active")))
            .provides(Condition.stopped(layer.name(), node));
    for (Layer above : context.cluster().above(layer)) {
      step.needs(Condition.stopped(above.name(), node));
    }
    return List.of(step.build());
  }

  private Step.Builder mark(Step.Builder step, NodeName node, String mark) {
    String path = path(node, mark);
    return step.runs(
            Command.script(
                """
                if [ -e %1$s.broken ]; then echo "cannot write %2$s: No space left on device" >&2; exit 1; fi
                touch %1$s; echo "%2$s is drawn\""""
                    .formatted(path, mark)))
        .check(Guard.that("the mark is there", "[ -e " + path + " ]"));
  }

  private String path(NodeName node, String mark) {
    return nodes.resolve(node.text()).resolve(mark).toString();
  }

  private static boolean isMarked(Context context, NodeName node, String mark) {
    return context.facts(node).flatMap(facts -> facts.reply("chalk:marks")).map(Reply::out).stream()
        .flatMap(String::lines)
        .anyMatch(mark::equals);
  }

  /** A resource is in use where it is seen in use, else where the file wants it. */
  @Override
  public Optional<List<NodeName>> activeOn(Layer layer, Context context) {
    if (!(layer instanceof Drbd drbd)) {
      return Optional.empty();
    }
    List<NodeName> seen =
        context.cluster().nodesOf(layer).stream()
            .filter(node -> isMarked(context, node, layer.name() + ".active"))
            .toList();
    return Optional.of(
        seen.isEmpty()
            ? List.of(drbd.prefer().orElse(context.cluster().nodesOf(drbd).getFirst()))
            : seen);
  }

  @Override
  public List<LayerState> states(Context context) {
    List<LayerState> states = new ArrayList<>();
    for (Layer layer : context.cluster().layers().values()) {
      for (NodeName node : context.cluster().nodesOf(layer)) {
        boolean made = isMarked(context, node, layer.name().text());
        boolean used = isMarked(context, node, layer.name() + ".active");
        Activity activity =
            used ? Activity.inUse(layer instanceof Drbd ? "primary" : "running") : Activity.STANDBY;
        states.add(
            new LayerState(
                layer.name(),
                node,
                made ? Health.OK : Health.ABSENT,
                made ? activity : Activity.ABSENT,
                "",
                Optional.empty(),
                List.of()));
      }
    }
    return states;
  }

  @Override
  public List<Finding> check(Context context) {
    return context.observed().unreachable().entrySet().stream()
        .map(
            silent ->
                Finding.error(new TestCode("CHALK-01", "Node unreachable"))
                    .at(Location.of(silent.getKey()))
                    .saw(silent.getValue(), "an answer"))
        .toList();
  }
}
