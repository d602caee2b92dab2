package io.cairn.contract.step;

import io.cairn.graph.name.LayerName;

/** The kinds of {@link Condition} about a layer on all its nodes. */
public enum ClusterCondition {
  NOT_MONITORED("%s not monitored"),

  // drbd
  SETTLED("%s equal on both"),
  PEER_LOSS_NOTICED("%s has noticed the loss"),
  REJOINED("%s rejoined"),
  CONNECTED("%s connected"),
  COPIED("%s copied"),

  // gluster
  PEERS_PROBED("%s: its nodes know each other"),
  BRICKS_AS_DECLARED("%s has the declared bricks"),
  DELETED("%s is deleted");

  private final String format;

  ClusterCondition(String format) {
    this.format = format;
  }

  public Condition of(LayerName layer) {
    return new Condition(this, format.formatted(layer), layer);
  }
}
