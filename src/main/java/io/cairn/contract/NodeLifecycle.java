package io.cairn.contract;

import io.cairn.contract.step.Step;
import io.cairn.graph.name.NodeName;
import java.util.List;

/** An engine that takes part when a node boots, goes into standby or is upgraded. */
public interface NodeLifecycle extends Engine {
  /**
   * Shell that prints a word for everything that a booted node is about to start without systemd
   * knowing of it yet. {@code $up} is the node's uptime in seconds.
   */
  default String aboutToStart() {
    return "";
  }

  /** Whether that node must have no active layer for now. */
  default boolean isInStandby(NodeName node, Context context) {
    return false;
  }

  /** The steps that must precede a package upgrade on that node. */
  default List<Step> beforeUpgrade(NodeName node, Context context) {
    return List.of();
  }
}
