package io.cairn.graph.policy;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of failover.
 *
 * @param witness the node that has the third vote
 * @param nodeTimeout how long a node may be unresponsive; empty to derive it from the link type
 * @param monitorInterval the pause between two health checks of a resource's layers
 * @param failback whether a resource returns to its preferred node once that is up to date
 * @param priority the most important layer first
 */
public record FailoverPolicy(
    Optional<NodeName> witness,
    Optional<Duration> nodeTimeout,
    Duration monitorInterval,
    boolean failback,
    List<LayerName> priority,
    MemoryPolicy memory) {
  public FailoverPolicy {
    priority = List.copyOf(priority);
  }

  /** The policy of a file that sets none of these keys. */
  public static final FailoverPolicy DEFAULT =
      new FailoverPolicy(
          Optional.empty(),
          Optional.empty(),
          Duration.ofSeconds(10),
          false,
          List.of(),
          MemoryPolicy.DEFAULT);
}
