package io.cairn.cluster.grammar;

import io.cairn.graph.ExistingLayer;
import io.cairn.graph.Layer;
import java.util.List;

/**
 * The prose of a layer type's reference page.
 *
 * @param title as in {@code DRBD resource}
 * @param about what the type is, and when to use it
 * @param does what Cairn does with it
 * @param refuses what Cairn refuses
 * @param example lines below {@code layers:}
 */
public record LayerPage(
    String title, String about, List<String> does, List<String> refuses, String example) {
  public LayerPage {
    does = List.copyOf(does);
    refuses = List.copyOf(refuses);
  }

  /** The page of the layer's type. Most of its prose does not hold for an existing device. */
  public static LayerPage of(Layer layer) {
    LayerPage page = LayerGrammar.type(layer.type()).page();
    return layer instanceof ExistingLayer
        ? new LayerPage(
            page.title(),
            "A device that was there before Cairn: the layer has `existing: true`.",
            List.of(LayerPages.EXISTING),
            page.refuses(),
            page.example())
        : page;
  }
}
