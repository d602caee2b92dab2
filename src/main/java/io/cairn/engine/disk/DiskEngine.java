package io.cairn.engine.disk;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.LayerGuide;
import io.cairn.contract.LayerState;
import io.cairn.contract.Requirements;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.BlankDevice;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Finding;
import io.cairn.graph.Cluster;
import io.cairn.graph.Layer;
import io.cairn.graph.Partition;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The engine for GPT partitions. The common facts of every survey hold nearly all it needs. */
public final class DiskEngine implements BlockProvider {
  @Override
  public String name() {
    return "disk";
  }

  @Override
  public boolean owns(Layer layer) {
    return layer instanceof Partition;
  }

  @Override
  public Requirements requirements(Layer layer, Cluster cluster) {
    return new Requirements(List.of("fdisk"), List.of());
  }

  @Override
  public LayerGuide guide(Layer layer, Cluster cluster) {
    return new PartitionGuide(partition(layer), cluster);
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return cluster.disksOf(node).entrySet().stream()
        .filter(disk -> disk.getValue().stream().anyMatch(Partition.class::isInstance))
        .map(
            disk ->
                DiskView.isShared(disk.getValue())
                    ? PartitionTable.probe(disk.getKey())
                    : BlankDevice.probe(disk.getKey().text()))
        .toList();
  }

  @Override
  public List<Step> plan(Context context) {
    List<Step> steps = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      views(node, context).forEach(view -> steps.addAll(new DiskPlanner(view, context).steps()));
    }
    return List.copyOf(steps);
  }

  private static List<DiskView> views(NodeName node, Context context) {
    return context.facts(node).map(facts -> DiskView.of(node, facts, context)).orElse(List.of());
  }

  @Override
  public List<Step> destroy(Layer layer, Context context) {
    List<Step> steps = new ArrayList<>();
    if (!context.mayDestroy(layer)) {
      return steps;
    }
    for (NodeName node : context.cluster().nodesOf(layer)) {
      views(node, context).stream()
          .filter(view -> view.declared().contains(layer))
          .forEach(
              view ->
                  new DiskPlanner(view, context).delete(partition(layer)).ifPresent(steps::add));
    }
    return steps;
  }

  /**
   * On a disk that is not shared, only the name marks a partition as Cairn's. Beside undeclared
   * partitions that proves nothing: an installer names its partitions {@code home} or {@code data}.
   */
  @Override
  public List<String> undeclaredIn(Layer layer, Context context) {
    return context.cluster().nodesOf(layer).stream()
        .flatMap(node -> views(node, context).stream())
        .filter(view -> view.shared().isEmpty() && view.declared().contains(layer))
        .filter(view -> view.partition(partition(layer)).isPresent())
        .flatMap(view -> view.foreign().stream().map(it -> it.path() + " on " + view.node()))
        .toList();
  }

  @Override
  public Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return Optional.of(PartitionName.device(partition(layer)));
  }

  @Override
  public Optional<Size> size(Layer layer, NodeName node, Context context) {
    return views(node, context).stream()
        .filter(view -> view.declared().contains(layer))
        .flatMap(view -> view.size(partition(layer)).stream())
        .findFirst();
  }

  /** The larger declared size, or the size that a grown disk allows. */
  @Override
  public Optional<Size> sizeGrown(Layer layer, NodeName node, Context context) {
    return views(node, context).stream()
        .filter(view -> view.declared().contains(layer))
        .findFirst()
        .flatMap(view -> new PartitionGrowth(view, context).target(partition(layer)))
        .or(() -> size(layer, node, context));
  }

  @Override
  public List<LayerState> states(Context context) {
    return all(context.cluster()).stream()
        .flatMap(layer -> new DiskStates(layer, context).all().stream())
        .toList();
  }

  @Override
  public List<Finding> check(Context context) {
    return DiskRules.of(context);
  }

  static List<Partition> all(Cluster cluster) {
    return cluster.bottomUp().stream()
        .filter(Partition.class::isInstance)
        .map(Partition.class::cast)
        .toList();
  }

  private static Partition partition(Layer layer) {
    if (layer instanceof Partition partition) {
      return partition;
    }
    throw new IllegalArgumentException("This is a bug in Cairn: no partition: " + layer.name());
  }
}
