package io.cairn.contract;

import io.cairn.contract.step.Guard;
import io.cairn.graph.Layer;

/** The answer to whether a layer fits on a smaller backing device. */
public sealed interface Shrinking {
  /**
   * The layer can shrink, or already fits.
   *
   * @param proof holds on the node once the layer uses no more than the new size; tested in the
   *     same script right before the device is reduced
   */
  record Possible(Guard proof) implements Shrinking {}

  /**
   * The layer cannot shrink, or that cannot be determined.
   *
   * @param why a full sentence
   * @param correction the alternative for the user
   */
  record Refused(String why, String correction) implements Shrinking {}

  /** The answer for a layer that can never shrink. */
  static Shrinking unsupported(Layer layer) {
    return new Refused(
        layer.name() + " is backed by the volume, and cannot shrink.", "Declare the current size.");
  }
}
