package io.cairn.provider.lab;

/** The state into which a node's disk is put. */
public enum DiskHealth {
  /** The disk works, with its previous data. */
  WORKING,
  /** The disk fails every request with an I/O error, even after a power cycle. */
  FAILING,
  /** The disk is replaced by a blank one of the same size. */
  REPLACED
}
