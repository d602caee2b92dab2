package io.cairn.contract.step;

import io.cairn.graph.name.LayerName;

/** The subject of a step: a layer, or a setting of the node. */
public sealed interface Subject {
  /** A layer of the cluster file. */
  record OfLayer(LayerName layer) implements Subject {}

  /** A setting of the node itself, as in {@code packages}. */
  record OfNode(String aspect) implements Subject {
    public static final OfNode NOTIFY = new OfNode("notify");
    public static final OfNode PROTECT = new OfNode("protect");
    public static final OfNode UPS = new OfNode("ups");
  }

  /** The subject's name in a plan. */
  default String word() {
    return switch (this) {
      case OfLayer(var layer) -> layer.text();
      case OfNode(var aspect) -> aspect;
    };
  }
}
