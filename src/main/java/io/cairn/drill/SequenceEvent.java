package io.cairn.drill;

import io.cairn.graph.NodeName;
import java.time.Duration;
import java.util.Optional;

/**
 * One outage, repair or command of a {@link Sequence}.
 *
 * @param other the far end of a link; otherwise the node itself
 * @param overlap the delay until the next event, whatever the cluster's state; empty if the cluster
 *     is given time to recover
 */
public record SequenceEvent(Kind kind, NodeName node, NodeName other, Optional<Duration> overlap) {
  /** The kind of event; the texts take the node and the other node. */
  public enum Kind {
    POWER_OFF("%s loses power, with its BMC"),
    POWER_ON("%s is powered on"),
    RESET("%s is reset"),
    REBOOT("%s is rebooted"),
    KILL_COROSYNC("Corosync is killed on %s"),
    CUT("all links between %s and %s are cut"),
    RECONNECT("the links between %s and %s are repaired"),
    CUT_REPLICATION("the replication link is cut"),
    RECONNECT_REPLICATION("the replication link is repaired"),
    MOVE("cairn move to %s"),
    MAINTAIN("cairn maintain %s"),
    MAINTAIN_DONE("cairn maintain %s --done"),
    FAILOVER("cairn failover to %s, if it is needed and loses nothing");

    private final String text;

    Kind(String text) {
      this.text = text;
    }
  }

  /** An event after which the cluster is given time to recover. */
  public static SequenceEvent of(Kind kind, NodeName node) {
    return between(kind, node, node);
  }

  static SequenceEvent between(Kind kind, NodeName node, NodeName other) {
    return new SequenceEvent(kind, node, other, Optional.empty());
  }

  SequenceEvent followedAfter(int seconds) {
    return new SequenceEvent(kind, node, other, Optional.of(Duration.ofSeconds(seconds)));
  }

  /** A short description. */
  public String text() {
    return kind.text.formatted(node, other);
  }
}
