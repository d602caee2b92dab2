package io.cairn.plan;

import io.cairn.contract.Activatable;
import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.UnansweredProbes;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Takeover;
import io.cairn.graph.Drbd;
import io.cairn.graph.Layer;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer to "can this node take over?", apart from the state of its replica. Each finding
 * counts as its code declares.
 *
 * @param findings those that {@code status} shows
 */
public record TakeoverObstacles(Context context, List<Finding> findings) {
  public TakeoverObstacles {
    findings = List.copyOf(findings);
  }

  public static TakeoverObstacles of(Context seen) {
    Context context = seen.pendingHandOver().map(it -> it.planning(seen)).orElse(seen);
    UnansweredProbes answered = new UnansweredProbes(context);
    List<Finding> findings = new ArrayList<>(Planner.findings(context));
    for (Engine engine : context.engines().all()) {
      answered.states(engine).forEach(state -> findings.addAll(state.findings()));
      answered.nodeStates(engine).forEach(state -> findings.addAll(state.findings()));
    }
    return new TakeoverObstacles(seen, findings);
  }

  /** The proof that the node cannot run the resource's layers. */
  public Optional<Finding> proved(Drbd resource, NodeName node) {
    return automatic(resource, node)
        .filter(each -> each.takeover() == Takeover.PREVENTED && !each.location().excludes(node))
        .findFirst();
  }

  /** The findings against a takeover by a command, worst first. */
  public Stream<Finding> manual(Drbd resource, NodeName node) {
    return automatic(resource, node).filter(each -> each.takeover() != Takeover.MANUAL);
  }

  /** One sentence for each of {@link #manual}, for a command that goes ahead. */
  public Stream<String> warnings(Drbd resource, NodeName node) {
    return manual(resource, node)
        .map(
            each ->
                "The layers may not work on %s, because of %s (%s): %s."
                    .formatted(node, each.code(), each.title(), each.seen()));
  }

  /** The findings against a takeover by Pacemaker, worst first. */
  public Stream<Finding> automatic(Drbd resource, NodeName node) {
    List<Layer> moving =
        context.cluster().groupOf(resource).members().stream()
            .flatMap(member -> context.cluster().upFrom(member).stream())
            .distinct()
            .toList();
    Set<LayerName> needed =
        moving.stream()
            .flatMap(layer -> context.cluster().downFrom(layer).stream())
            .map(Layer::name)
            .collect(Collectors.toSet());
    return Stream.concat(findings.stream(), moving.stream().flatMap(layer -> ofEngine(layer, node)))
        .filter(each -> each.takeover() != Takeover.POSSIBLE)
        .filter(each -> each.location().layer().map(needed::contains).orElse(true))
        .filter(each -> concerns(each, node, moving))
        .distinct()
        .sorted(Comparator.comparing(Finding::takeover).reversed());
  }

  private Stream<Finding> ofEngine(Layer layer, NodeName node) {
    return context.cluster().nodesOf(layer).contains(node)
            && context.engines().of(layer) instanceof Activatable engine
        ? engine.startObstacle(layer, node, context).stream()
        : Stream.empty();
  }

  /**
   * One node reports Pacemaker's state for all, and a fault of an active layer may move with its
   * data.
   */
  private boolean concerns(Finding finding, NodeName node, List<Layer> moving) {
    return !finding.location().excludes(node)
        || finding.takeover() == Takeover.MANUAL
        || moving.stream()
            .filter(layer -> finding.location().isOf(layer.name()))
            .flatMap(layer -> context.activeOn(layer).stream())
            .anyMatch(finding.location()::isOn);
  }
}
