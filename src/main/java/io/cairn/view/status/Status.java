package io.cairn.view.status;

import io.cairn.contract.AdminStates;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.Health;
import io.cairn.contract.LayerState;
import io.cairn.contract.NodeState;
import io.cairn.contract.UnansweredProbes;
import io.cairn.contract.fact.Observed;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Planner;
import io.cairn.plan.Selection;
import io.cairn.view.LockHolderText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of a whole cluster from one survey, as {@code status} shows it.
 *
 * @param selection the part to show; problems elsewhere are still reported
 * @param layers at most one state for each layer and node
 * @param aspects the states of the nodes themselves
 * @param findings all findings, including those of the states
 */
public record Status(
    Cluster cluster,
    Selection selection,
    Observed observed,
    List<LayerState> layers,
    List<NodeState> aspects,
    List<Finding> findings) {
  public Status {
    layers = List.copyOf(layers);
    aspects = List.copyOf(aspects);
    findings =
        Stream.of(
                findings.stream(),
                aspects.stream().flatMap(aspect -> aspect.findings().stream()),
                layers.stream().flatMap(layer -> layer.findings().stream()))
            .flatMap(found -> found)
            .distinct()
            .toList();
  }

  /** A status that shows the whole cluster. */
  public Status(
      Cluster cluster,
      Observed observed,
      List<LayerState> layers,
      List<NodeState> aspects,
      List<Finding> findings) {
    this(cluster, Selection.ALL, observed, layers, aspects, findings);
  }

  /** Collects the layer states from every engine. */
  public static Status of(Context context) {
    return of(context, Selection.ALL);
  }

  /** Collects the layer states from every engine, for a view of the selection. */
  public static Status of(Context seen, Selection selection) {
    Context context = seen.pendingHandOver().map(it -> it.planning(seen)).orElse(seen);
    UnansweredProbes unanswered = new UnansweredProbes(context);
    List<Engine> engines = context.engines().all();
    return new Status(
        context.cluster(),
        selection,
        context.observed(),
        engines.stream()
            .flatMap(e -> unanswered.states(e).stream())
            .map(new AdminStates(context)::shown)
            .toList(),
        Stream.concat(
                unanswered.nodeStates().stream(),
                engines.stream().flatMap(e -> unanswered.nodeStates(e).stream()))
            .toList(),
        Planner.findings(context));
  }

  /**
   * The status in which a standby is healthy if only its turn in a rolling upgrade is missing.
   * Earlier rehearsals do not count: the upgrade may be their repair, and runs its own.
   */
  public Status duringUpgrade() {
    return new Status(
        cluster,
        selection,
        observed,
        layers.stream().map(Status::duringUpgrade).toList(),
        aspects.stream().filter(aspect -> !aspect.isRehearsal()).toList(),
        againstUpgrade(findings).stream()
            .filter(it -> !it.is(Code.REHEARSAL_FAILED) && !it.is(Code.REHEARSAL_OVERDUE))
            .toList());
  }

  private static List<Finding> againstUpgrade(List<Finding> findings) {
    return findings.stream().filter(finding -> !allowsUpgrade(finding)).toList();
  }

  private static LayerState duringUpgrade(LayerState state) {
    boolean awaitsUpgrade =
        state.health() == Health.DEGRADED
            && state.findings().stream().anyMatch(Status::allowsUpgrade)
            && state.findings().stream()
                .allMatch(
                    it ->
                        allowsUpgrade(it)
                            || it.is(Code.SERVICE_PACKAGES_DIFFER)
                            || it.is(Code.SERVICE_CONFIGURATION_DIFFERS));
    return awaitsUpgrade
        ? new LayerState(
            state.layer(),
            state.node(),
            Health.OK,
            state.activity(),
            state.detail(),
            state.fill(),
            againstUpgrade(state.findings()))
        : state;
  }

  /** An upgrade ends a difference of versions, and its clean moves need no binary log. */
  private static boolean allowsUpgrade(Finding finding) {
    return finding.is(Code.SERVICE_LOG_OUTSIDE)
        || finding.is(Code.SERVICE_OLDER_VERSION)
        || finding.is(Code.SERVICE_NO_CRASH_RECOVERY);
  }

  /** The nodes to show, in file order. */
  List<NodeName> nodes() {
    return cluster.nodes().keySet().stream().filter(selection::covers).toList();
  }

  /** The layers to show, bottom up: the selected ones and their dependencies. */
  List<Layer> shownLayers() {
    Set<Layer> shown = new HashSet<>();
    cluster.layers().values().stream()
        .filter(layer -> selection.covers(layer.name()))
        .forEach(layer -> shown.addAll(cluster.downFrom(layer)));
    return cluster.bottomUp().stream().filter(shown::contains).toList();
  }

  /** The nodes to show on which the layer is built. */
  List<NodeName> nodesOf(Layer layer) {
    return cluster.nodesOf(layer).stream().filter(selection::covers).toList();
  }

  /** Whether another Cairn run currently holds a node lock. */
  boolean isBeingChanged() {
    return LockHolderText.words(observed).isPresent();
  }

  public Optional<LayerState> state(LayerName layer, NodeName node) {
    return layers.stream()
        .filter(state -> state.layer().equals(layer) && state.node().equals(node))
        .findFirst();
  }

  /** Whether none of the nodes to show answers, so that nothing is known. */
  public boolean isSilent() {
    return nodes().stream().noneMatch(this::answered);
  }

  /** Whether the node was late with its survey; it may still have {@link #answered}. */
  public boolean isSlow(NodeName node) {
    return observed.slow().contains(node);
  }

  boolean answered(NodeName node) {
    return observed.facts(node).isPresent();
  }
}
