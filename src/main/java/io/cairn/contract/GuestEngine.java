package io.cairn.contract;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.contract.fact.XenMemory;
import io.cairn.graph.Layer;
import io.cairn.graph.name.NodeName;
import java.util.Optional;

/** An engine for containers or VMs, as {@link MemoryBudget} needs it. */
public interface GuestEngine extends LayerEngine {
  /** Whether the guest is known to occupy memory on that node. */
  boolean isUp(Layer layer, NodeName node, Context context);

  /** The node's memory as that guest's hypervisor reports it; empty unless Xen runs there. */
  default Optional<XenMemory> xenMemory(Layer layer, NodeFacts facts) {
    return Optional.empty();
  }
}
