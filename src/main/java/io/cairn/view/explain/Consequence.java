package io.cairn.view.explain;

import io.cairn.contract.Health;
import io.cairn.graph.Layer;
import java.util.List;

/**
 * One effect of a failure.
 *
 * @param layers those that it concerns, bottom up; none for an effect on the network alone
 * @param text whole sentences
 */
public record Consequence(List<Layer> layers, Outcome outcome, String text) {
  public Consequence {
    layers = List.copyOf(layers);
  }

  /** The names of the layers. */
  public String subject() {
    return layers.isEmpty() ? "network" : FailureImpact.names(layers);
  }

  /** The kinds of effect, worst last. */
  public enum Outcome {
    CONTINUES("continues", Health.OK),
    /** It continues, but the same kind of failure may not happen again. */
    NO_REDUNDANCY("continues without redundancy", Health.DEGRADED),
    /** It is interrupted, and continues without an administrator. */
    FAILOVER("automatic failover", Health.BUSY),
    /** Cairn cannot promise that it continues. */
    UNCERTAIN("uncertain", Health.UNKNOWN),
    /** It is down until an administrator runs a command. */
    MANUAL("needs an administrator", Health.FAILED),
    /** It is down until the failed part is repaired, or the data is restored. */
    STOPS("stops", Health.FAILED);

    private final String words;
    private final Health health;

    Outcome(String words, Health health) {
      this.words = words;
      this.health = health;
    }

    public String words() {
      return words;
    }

    /** The health whose symbol and colour stand for this outcome. */
    public Health health() {
      return health;
    }

    /** Whether the failure is, or may be, an outage that does not end automatically. */
    boolean isOutage() {
      return this == UNCERTAIN || this == MANUAL || this == STOPS;
    }
  }
}
