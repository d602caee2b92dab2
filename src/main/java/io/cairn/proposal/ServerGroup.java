package io.cairn.proposal;

import io.cairn.contract.Context;
import io.cairn.contract.Engine;
import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.Probe;
import io.cairn.contract.step.Step;
import io.cairn.engine.lvm.LvmEngine;
import io.cairn.engine.lvm.state.LvmFacts;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Extents;
import io.cairn.graph.unit.Size;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A volume group of a server that can be declared with {@code existing: true}, and its free space.
 */
public record ServerGroup(LayerName name, Size free) {
  /** Less free space is not worth a proposal. */
  private static final Size SMALLEST = Size.mebibytes(256);

  /** The engine whose probes {@link #of} reads. */
  public static final class Probes implements Engine {
    @Override
    public String name() {
      return "init";
    }

    @Override
    public List<Probe> probes(Cluster cluster, NodeName node) {
      return LvmEngine.reports();
    }

    @Override
    public List<Step> plan(Context context) {
      return List.of();
    }
  }

  /** The group with the most free space; none on a server with DRBD, which is to be adopted. */
  static Optional<ServerGroup> of(NodeFacts facts) {
    if (facts.blocks().devices().stream()
        .anyMatch(device -> device.path().startsWith("/dev/drbd"))) {
      return Optional.empty();
    }
    return LvmFacts.of(facts).groups().found().stream()
        .flatMap(List::stream)
        .filter(group -> group.missing() == 0 && group.extent().equals(Extents.SIZE))
        .filter(group -> LayerName.isValid(group.name()))
        .map(group -> new ServerGroup(new LayerName(group.name()), group.free().size()))
        .filter(group -> group.free().compareTo(SMALLEST) >= 0)
        .max(Comparator.comparing(ServerGroup::free));
  }
}
