package io.cairn.app;

import io.cairn.graph.Cluster;
import io.cairn.graph.Vip;
import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.plan.Plan;
import java.util.List;

/** The answer to whether a stack can become active on another node. */
public sealed interface MovePreview {
  /**
   * A feasible operation, with its plan.
   *
   * @param grounds the evidence that the other nodes are dead; empty for a move
   */
  record Possible(Cluster cluster, LayerName base, NodeName to, List<String> grounds, Plan plan)
      implements MovePreview {
    public Possible {
      grounds = List.copyOf(grounds);
    }
  }

  /** The stack is already active on that node. */
  record AlreadyThere(Cluster cluster, LayerName base, NodeName node) implements MovePreview {
    public String text() {
      return base
          + (cluster.layer(base) instanceof Vip ? " is on " : " is primary on ")
          + node
          + " already; nothing was done.";
    }
  }

  /** A refusal, with its reason. */
  record Impossible(Cluster cluster, String why, String correction) implements MovePreview {}
}
