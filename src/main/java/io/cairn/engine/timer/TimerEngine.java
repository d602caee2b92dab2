package io.cairn.engine.timer;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerScripts;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.ManagedFile;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Timer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.stream.Stream;

/** The engine for scheduled jobs. */
public final class TimerEngine implements Activatable {
  @Override
  public String name() {
    return "timer";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Timer;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return Requirements.NOTHING;
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new TimerGuide((Timer) layer);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return timers(cluster, node)
        .map(layer -> new TimerFiles(layer, cluster))
        .flatMap(
            files ->
                Stream.concat(
                    files.all().stream().map(ManagedFile::probe),
                    Stream.of(TimerFacts.probe(files), LocalClock.PROBE)))
        .distinct()
        .toList();
  }

  @Override
  public List<Step> plan(Context context) {
    return context.onEachNode(
        node -> context.facts(node).map(facts -> on(node, facts, context)).orElse(List.of()));
  }

  private static List<Step> on(NodeName node, NodeFacts facts, Context context) {
    List<LayerName> declared = timers(context.cluster(), node).map(Timer::name).toList();
    List<LayerName> obsolete =
        LayerScripts.TIMER.on(facts).stream().filter(name -> !declared.contains(name)).toList();
    return Stream.concat(
            obsolete.stream()
                .map(
                    name ->
                        remove(
                            Step.node("timer", "remove-" + name, node),
                            name,
                            node,
                            "the file no longer declares it")),
            timers(context.cluster(), node)
                .flatMap(
                    layer ->
                        new TimerPlanner(layer, node, context).steps(facts, obsolete).stream()))
        .toList();
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .filter(node -> context.mayDestroy(layer) && context.facts(node).isPresent())
        .map(
            node ->
                remove(
                    Step.layer(layer.name(), "remove", node),
                    layer.name(),
                    node,
                    "it is to be destroyed"))
        .toList();
  }

  private static Step remove(Step.Builder step, LayerName name, NodeName node, String why) {
    return step.says("Remove the timer " + name + ", and end its job", why)
        .mark(PlanSymbol.DESTROY)
        .effect(Effect.DISRUPTIVE)
        .runs(TimerPlanner.removal(name))
        .provides(Condition.gone(name, node))
        .build();
  }

  @Override
  public List<Step> start(Layer layer, NodeName node, Context context) {
    return List.of(new TimerPlanner((Timer) layer, node, context).resume());
  }

  @Override
  public List<Step> stop(Layer layer, NodeName node, Context context) {
    return List.of(new TimerPlanner((Timer) layer, node, context).stop());
  }

  @Override
  public List<LayerState> states(Context context) {
    return context.onEachNode(
        node ->
            timers(context.cluster(), node)
                .map(layer -> new TimerState(layer, node, context).get())
                .toList());
  }

  private static Stream<Timer> timers(Cluster cluster, NodeName node) {
    return cluster.bottomUpOn(node).stream().filter(Timer.class::isInstance).map(Timer.class::cast);
  }
}
