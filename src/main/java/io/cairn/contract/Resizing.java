package io.cairn.contract;

/** The change to the cluster file that resizes a layer. */
public sealed interface Resizing {
  /** The layer's own size in the file. */
  record Itself() implements Resizing {}

  /** The size of its backing, which the layer fills. */
  record Below() implements Resizing {}

  /**
   * None: no command resizes the layer.
   *
   * @param why completes the layer's name to sentences
   */
  record Never(String why) implements Resizing {}
}
