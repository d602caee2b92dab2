package io.cairn.operate;

import io.cairn.contract.Activatable;
import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.fact.AdminState;
import io.cairn.contract.step.Command;
import io.cairn.contract.step.Condition;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.engine.pacemaker.MaintenanceMode;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The plans that stop, start, pause and resume a container, VM or service, together with the layers
 * over it. Standbys are changed first: an interrupted command then leaves the layer as it was.
 */
public record LayerControl(Context context, Layer layer) {
  /** Exports share their units, and storage has no process to stop. */
  public static boolean supports(Layer layer) {
    return layer instanceof Application || layer instanceof Guest;
  }

  private Cluster cluster() {
    return context.cluster();
  }

  private AdminStates states() {
    return new AdminStates(context);
  }

  /** The layer and those over it, bottom up. */
  public List<Layer> layers() {
    return cluster().upFrom(layer);
  }

  /** The nodes that answered, on which the layer's storage is active. */
  public List<NodeName> activeNodes() {
    return activeNodes(layer);
  }

  private List<NodeName> activeNodes(Layer each) {
    Optional<Drbd> resource = cluster().mobility(each).resource();
    return states()
        .nodes(each)
        .filter(context.activeOn(each)::contains)
        .filter(
            node ->
                resource.stream()
                    .allMatch(base -> ResourceRelocation.primaries(context, base).contains(node)))
        .toList();
  }

  /** The layer's nodes that did not answer. */
  public List<NodeName> unreachableNodes() {
    return cluster().nodesOf(layer).stream().filter(node -> context.facts(node).isEmpty()).toList();
  }

  /** Marks the layers as stopped, which also ends a pause. */
  public Plan markStopped(String who) {
    return onEachNode(
        steps ->
            Stream.of(
                steps.stop(who).runs(isPaused(steps) ? endOfLease(steps) : List.of()).build()));
  }

  private boolean isPaused(AdminStateSteps steps) {
    return states()
        .on(steps.layer().name(), steps.node())
        .filter(state -> state.kind() == AdminState.Kind.PAUSED)
        .isPresent();
  }

  private List<Command> endOfLease(AdminStateSteps steps) {
    return MaintenanceMode.resume(steps.layer(), steps.node(), cluster());
  }

  /** Stops the layers. */
  public Plan stop() {
    return onActiveNodes(this::stops);
  }

  /** Removes the markers, and starts the layers. */
  public Plan start() {
    // Pacemaker must not monitor the layer between the two
    return onEachNode(
            steps ->
                marked(steps).map(step -> step.needs(Condition.unmonitored(layer.name())).build()))
        .then(onActiveNodes(this::starts));
  }

  /** Stops and starts the layers, on one node after the other. */
  public Plan restart() {
    return onActiveNodes(node -> stops(node).then(starts(activeLayers(node), node)));
  }

  /** Marks the layers as paused, and keeps Pacemaker from moving their storage. */
  public Plan pause(String who) {
    return onEachNode(
        steps -> {
          boolean isActive = activeNodes(steps.layer()).contains(steps.node());
          return Stream.of(
              steps
                  .pause(who, isActive)
                  .runs(
                      isActive
                          ? MaintenanceMode.pause(steps.layer(), steps.node(), cluster())
                          : List.of())
                  .build());
        });
  }

  /** Starts the layers while they are still paused, so that a failure has no consequences. */
  public Plan startPaused(String who) {
    boolean hasRebooted =
        activeNodes().stream()
            .flatMap(node -> states().on(layer.name(), node).stream())
            .anyMatch(state -> !state.isSameBoot());
    return (hasRebooted ? pause(who) : Plan.EMPTY).then(onActiveNodes(this::starts));
  }

  /** The reason why a standby could not run the layers as they run now. */
  public Optional<Finding> standbyObstacle() {
    return layers().stream()
        .flatMap(
            each ->
                states()
                    .nodes(each)
                    .flatMap(node -> engine(each).startObstacle(each, node, context).stream()))
        .findFirst();
  }

  /** Gives the layers back to Pacemaker and to the plans. */
  public Plan resume() {
    return onEachNode(steps -> marked(steps).map(step -> step.runs(endOfLease(steps)).build()));
  }

  private Stream<Step.Builder> marked(AdminStateSteps steps) {
    return states().on(steps.layer().name(), steps.node()).stream().map(_ -> steps.clear());
  }

  private Plan onEachNode(Function<AdminStateSteps, Stream<Step>> change) {
    Plan plan = Plan.EMPTY;
    for (Layer each : layers()) {
      for (NodeName node : states().nodes(each).toList().reversed()) {
        plan =
            plan.then(Plan.of(change.apply(new AdminStateSteps(each, node, cluster())).toList()));
      }
    }
    return plan;
  }

  private Plan stops(NodeName node) {
    return ResourceRelocation.stops(context, activeLayers(node), node);
  }

  /**
   * The step that starts a service also waits for one that runs; that of a guest would restart it.
   */
  private Plan starts(NodeName node) {
    return starts(
        activeLayers(node).stream()
            .filter(
                each -> !(each instanceof Guest && GroupRelocation.isInUse(each, node, context)))
            .toList(),
        node);
  }

  /** Not by {@link Context#start}, which skips a marked layer. */
  private Plan starts(List<Layer> layers, NodeName node) {
    return Plan.of(
        layers.stream().flatMap(each -> engine(each).start(each, node, context).stream()).toList());
  }

  private List<Layer> activeLayers(NodeName node) {
    return layers().stream().filter(each -> activeNodes(each).contains(node)).toList();
  }

  private Plan onActiveNodes(Function<NodeName, Plan> plan) {
    return activeNodes().stream().map(plan).reduce(Plan.EMPTY, Plan::then);
  }

  private Activatable engine(Layer each) {
    return context.engines().of(each, Activatable.class).orElseThrow();
  }
}
