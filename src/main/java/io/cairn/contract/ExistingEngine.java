package io.cairn.contract;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.DeviceNames;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An engine for one kind of {@link ExistingLayer}. It reports on the device and offers it to the
 * layers above. It has no steps, and no subclass can add any.
 */
public abstract class ExistingEngine implements BlockProvider {
  private final Class<? extends ExistingDevice> kind;

  protected ExistingEngine(Class<? extends ExistingDevice> kind) {
    this.kind = kind;
  }

  /** The state of the layer on a node that answered, with its findings. */
  protected abstract LayerState state(
      ExistingLayer layer, NodeName node, NodeFacts facts, Context context);

  @Override
  public final boolean owns(Layer layer) {
    return layer instanceof ExistingLayer existing && kind.isInstance(existing.kind());
  }

  /** The engine's layers on that node. */
  protected final List<ExistingLayer> on(NodeName node, Cluster cluster) {
    return cluster.bottomUpOn(node).stream()
        .filter(this::owns)
        .map(ExistingLayer.class::cast)
        .toList();
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return List.of();
  }

  @Override
  public final List<Step> plan(Context context) {
    return List.of();
  }

  @Override
  public final List<Step> destroy(Layer layer, Context context) {
    return List.of();
  }

  @Override
  public final Requirements requirements(Layer layer, Cluster cluster) {
    return new Requirements(List.of(), List.of());
  }

  @Override
  public final LayerGuide guide(Layer layer, Cluster cluster) {
    return new ExistingGuide((ExistingLayer) layer, cluster);
  }

  @Override
  public final Optional<DevicePath> device(Layer layer, NodeName node, Context context) {
    return DeviceNames.of(layer, node, context.cluster());
  }

  @Override
  public final List<LayerState> states(Context context) {
    List<LayerState> states = new ArrayList<>();
    for (NodeName node : context.cluster().nodes().keySet()) {
      for (ExistingLayer layer : on(node, context.cluster())) {
        states.add(
            context
                .facts(node)
                .map(
                    facts ->
                        onDrbd(layer, node, facts, context)
                            .orElseGet(() -> state(layer, node, facts, context)))
                .orElseGet(() -> unknown(layer, node, "the node does not answer", List.of())));
      }
    }
    return states;
  }

  @Override
  public final List<Finding> check(Context context) {
    return states(context).stream().flatMap(state -> state.findings().stream()).toList();
  }

  private static Optional<LayerState> onDrbd(
      ExistingLayer layer, NodeName node, NodeFacts facts, Context context) {
    DevicePath path = context.device(layer, node);
    return facts
        .blocks()
        .at(path)
        .flatMap(facts.blocks()::drbdBelow)
        .map(drbd -> failed(layer, node, "backed by DRBD", replicated(layer, node, drbd.path())));
  }

  private static Finding replicated(ExistingLayer layer, NodeName node, String drbd) {
    return Finding.error(Code.DISK_EXISTING_ON_DRBD)
        .at(Location.on(node, layer.name()))
        .saw("a device that is backed by " + drbd, "a local device")
        .because(
            "Cairn never deactivates an existing device, so it could not fail over.",
            "Name a local device.");
  }

  /** The state of a device that is there. */
  protected static LayerState present(Layer layer, NodeName node, BlockDevices.Device device) {
    String detail = "existing, " + device.path() + ", " + device.size();
    return new LayerState(
        layer.name(),
        node,
        Health.OK,
        Activity.inUse("present"),
        detail,
        Optional.empty(),
        List.of());
  }

  /** The state of a device that nothing can be built on. */
  protected static LayerState failed(Layer layer, NodeName node, String detail, Finding why) {
    return new LayerState(
        layer.name(), node, Health.FAILED, Activity.ABSENT, detail, Optional.empty(), List.of(why));
  }

  /** The state of a device that the survey could not read. */
  protected static LayerState unknown(
      Layer layer, NodeName node, String why, List<Finding> findings) {
    return new LayerState(
        layer.name(), node, Health.UNKNOWN, Activity.UNKNOWN, why, Optional.empty(), findings);
  }
}
