package io.cairn.engine.raid;

import io.cairn.contract.Context;
import io.cairn.contract.ExistingEngine;
import io.cairn.contract.LayerState;
import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.graph.Cluster;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.name.DevicePath;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.ExistingDevice;
import java.util.List;
import java.util.Optional;

/** The engine for arrays with {@code existing: true}. */
public final class ExistingArrays extends ExistingEngine {
  public ExistingArrays() {
    super(ExistingDevice.Array.class);
  }

  @Override
  public String name() {
    return "existing-arrays";
  }

  @Override
  public List<Probe> probes(Cluster cluster, NodeName node) {
    return on(node, cluster).isEmpty()
        ? List.of()
        : List.of(RaidProbes.arrays(), Probe.file(RaidProbes.CONFIG));
  }

  /** Whether the file declares the array at that kernel path as existing. */
  static boolean declares(String path, NodeName node, NodeFacts facts, Cluster cluster) {
    return new ExistingArrays()
        .on(node, cluster).stream().anyMatch(layer -> isAt(layer, path, facts));
  }

  private static boolean isAt(ExistingLayer layer, String path, NodeFacts facts) {
    DevicePath declared = ExistingDevice.Array.path(layer.name());
    return facts
        .blocks()
        .at(declared)
        .map(BlockDevices.Device::path)
        .orElse(declared.text())
        .equals(path);
  }

  @Override
  protected LayerState state(ExistingLayer layer, NodeName node, NodeFacts facts, Context context) {
    ExistingArrayRules rules = new ExistingArrayRules(layer, node, facts, context);
    Optional<String> unknown = RaidFacts.why(facts.reply(RaidProbes.ARRAYS));
    if (unknown.isPresent()) {
      return unknown(
          layer,
          node,
          unknown.get(),
          List.of(RaidRules.unknown(node, layer.name(), unknown.get())));
    }
    List<MdArray> arrays = ArrayText.read(facts.reply(RaidProbes.ARRAYS).orElseThrow().out());
    return arrays.stream()
        .filter(array -> array.isStarted() && isAt(layer, array.path(), facts))
        .findFirst()
        .map(
            array ->
                RaidStates.of(
                    layer.name(),
                    node,
                    array,
                    "existing, " + RaidStates.detail(array, path -> path),
                    rules.findings(array)))
        .orElseGet(
            () ->
                failed(
                    layer,
                    node,
                    "no running " + context.device(layer, node),
                    rules.notFound(arrays)));
  }
}
