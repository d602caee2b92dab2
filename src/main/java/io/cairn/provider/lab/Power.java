package io.cairn.provider.lab;

/** The power of a node. */
public enum Power {
  /** Powered on. */
  ON,
  /** Powered off, as by pulling the plug. */
  OFF
}
