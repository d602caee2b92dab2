package io.cairn.engine.raid;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.NodeState;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Below;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Raid;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The engine for arrays of the md driver. */
public final class RaidEngine implements BlockProvider {
  @Override
  public String name() {
    return "raid";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Raid;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    String module =
        switch (((Raid) layer).level()) {
          case RAID1 -> "raid1";
          case RAID10 -> "raid10";
          case RAID5, RAID6 -> "raid456";
        };
    return new Requirements(List.of("mdadm"), List.of(module));
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new ArrayGuide((Raid) layer, cluster);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return RaidProbes.of(cluster, node);
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    views(context).forEach(view -> steps.addAll(new RaidPlanner(view, context).steps()));
    steps.addAll(
        context.onEachNode(
            node ->
                context.facts(node).stream()
                    .filter(_ -> !RaidProbes.on(context.cluster(), node).isEmpty())
                    .flatMap(facts -> new DegradedStart(node, facts).step().stream())
                    .toList()));
    return List.copyOf(steps);
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    return views(context).stream()
        .filter(view -> view.layer().equals(layer))
        .flatMap(view -> new RaidRemoval(view, context).steps().stream())
        .toList();
  }

  @Override
  public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return DeviceNames.of(layer, node, context.cluster());
  }

  /** The observed size; before creation, the smallest size that the array will have. */
  @Override
  public Optional<Size> size(Layer layer, NodeName node, Context context) {
    return BlockProvider.super.size(layer, node, context).or(() -> expected(layer, node, context));
  }

  /** The size once the members are as large as declared. */
  @Override
  public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    return context
        .facts(node)
        .filter(_ -> layer instanceof Raid)
        .map(facts -> RaidView.of((Raid) layer, node, context, RaidFacts.of(facts)))
        .flatMap(view -> new ArrayGrowth(view, context).grown())
        .or(() -> size(layer, node, context));
  }

  private static Optional<Size> expected(Layer layer, NodeName node, Context context) {
    List<Below.Backing> members = context.cluster().allBelow(layer, node);
    List<Size> sizes =
        members.stream().flatMap(member -> context.size(member, node).stream()).toList();
    return layer instanceof Raid raid && sizes.size() == members.size()
        ? Optional.of(ArrayCapacity.atLeast(raid.level(), sizes))
        : Optional.empty();
  }

  @Override
  public List<LayerState> states(Context context) {
    return RaidProbes.all(context.cluster()).stream()
        .flatMap(layer -> new RaidStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<NodeState> nodeStates(Context context) {
    return others(context).stream().flatMap(others -> others.states().stream()).toList();
  }

  @Override
  public List<Finding> check(Context context) {
    List<Finding> findings = new ArrayList<>();
    views(context).forEach(view -> findings.addAll(RaidRules.of(view, context)));
    for (ForeignArrays others : others(context)) {
      findings.addAll(others.findings());
      findings.addAll(
          new UndeclaredArrays(others.node(), others.views(), RaidFacts.of(others.facts()))
              .findings());
    }
    return List.copyOf(findings);
  }

  private static List<ForeignArrays> others(Context context) {
    Map<NodeName, List<RaidView>> views =
        views(context).stream().collect(Collectors.groupingBy(RaidView::node));
    return context.onEachNode(
        node ->
            context.facts(node).stream()
                .map(
                    facts ->
                        new ForeignArrays(
                            node, views.getOrDefault(node, List.of()), facts, context.cluster()))
                .toList());
  }

  /** Every declared array on every node that answered. */
  private static List<RaidView> views(Context context) {
    List<RaidView> views = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      context
          .facts(node)
          .map(RaidFacts::of)
          .ifPresent(
              facts ->
                  RaidProbes.on(context.cluster(), node)
                      .forEach(layer -> views.add(RaidView.of(layer, node, context, facts))));
    }
    return List.copyOf(views);
  }
}
