package io.cairn.engine.pacemaker;

import io.cairn.contract.Context;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Effect;
import io.cairn.contract.step.PlanSymbol;
import io.cairn.contract.step.Step;
import io.cairn.contract.step.Subject;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The steps that put the resources which a command changes into maintenance mode; see pacemaker.sh.
 */
public final class MaintenanceMode {
  private MaintenanceMode() {}

  /** The resources that these steps may interrupt. */
  public static List<Drbd> touchedBy(List<Step> steps, Context context) {
    List<Step> disruptive = steps.stream().filter(MaintenanceMode::mayInterrupt).toList();
    return Members.of(context.cluster()).map(Members::resources).orElse(List.of()).stream()
        .filter(resource -> disruptive.stream().anyMatch(step -> touches(step, resource, context)))
        .toList();
  }

  private static boolean mayInterrupt(Step step) {
    return step.effect() != Effect.SAFE
        || (step.subject() instanceof Subject.OfLayer(var name)
            && step.needs().contains(Condition.unmonitored(name)));
  }

  private static boolean touches(Step step, Drbd resource, Context context) {
    Cluster cluster = context.cluster();
    boolean isOnItsNode =
        cluster.nodesOf(resource).contains(step.node()) && !context.isInStandby(step.node());
    // a layer that the file no longer has may be anywhere
    if (!(step.subject() instanceof Subject.OfLayer(var name))
        || !cluster.layers().containsKey(name)) {
      return isOnItsNode;
    }
    Layer layer = cluster.layer(name);
    return cluster.groupOf(resource).members().stream()
        .anyMatch(
            member ->
                cluster.upFrom(member).contains(layer) || cluster.upFrom(layer).contains(member));
  }

  /** The steps that put the resources into maintenance mode, until Cairn releases the nodes. */
  public static List<Step> begin(List<Drbd> resources, Context context) {
    List<String> argv = new ArrayList<>(List.of("sh", Scripts.HOLD, "hold"));
    resources.forEach(resource -> argv.add(Cib.id(resource)));
    String names =
        resources.stream().map(each -> each.name().text()).collect(Collectors.joining(", "));
    return PacemakerOperations.running(context).stream()
        .filter(_ -> !resources.isEmpty())
        .map(
            node ->
                Step.node("pacemaker", "hold", node)
                    .says(
                        "Put " + names + " into maintenance mode",
                        "Cairn is about to change these resources")
                    .mark(PlanSymbol.CHANGE)
                    .runs(new Command.Exec(argv))
                    .runs(StackedPairAgent.forget(resources, context.cluster()))
                    .build())
        .toList();
  }

  /** The steps that end maintenance mode before the command ends. */
  public static List<Step> end(Context context) {
    List<NodeName> running = PacemakerOperations.running(context);
    return running.stream()
        .limit(1)
        .map(
            node ->
                Step.node("pacemaker", "release", node)
                    .says("End maintenance mode", "the changes are complete")
                    .mark(PlanSymbol.CHANGE)
                    .runs(Command.exec("sh", Scripts.HOLD, "go-on"))
                    .build())
        .toList();
  }

  /**
   * The command that keeps the resources below a paused layer in maintenance mode, for as long as
   * that node is up; none without Pacemaker.
   */
  public static List<Command> pause(Layer layer, NodeName node, Cluster cluster) {
    return forPaused("pause", layer, node, cluster);
  }

  /** The command that undoes {@link #pause}; any node can run it. */
  public static List<Command> resume(Layer layer, NodeName node, Cluster cluster) {
    return forPaused("resume", layer, node, cluster);
  }

  private static List<Command> forPaused(String verb, Layer layer, NodeName node, Cluster cluster) {
    List<String> ids =
        Members.of(cluster).filter(members -> members.nodes().contains(node)).stream()
            .flatMap(members -> members.resources().stream())
            .filter(resource -> cluster.upFrom(resource).contains(layer))
            .flatMap(resource -> cluster.groupOf(resource).members().stream())
            .map(Cib::id)
            .distinct()
            .toList();
    List<String> argv = new ArrayList<>(List.of("sh", Scripts.HOLD, verb, layer.name().text()));
    argv.addAll(ids);
    return ids.isEmpty() ? List.of() : List.of(new Command.Exec(argv));
  }

  /** Whether any resource is in maintenance mode now. */
  public static boolean isOn(Context context) {
    return PacemakerOperations.members(context.cluster()).stream()
        .flatMap(node -> context.facts(node).stream())
        .anyMatch(facts -> PacemakerFacts.of(facts).isHeld());
  }
}
