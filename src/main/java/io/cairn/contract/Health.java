package io.cairn.contract;

/** The health of a layer on a node, worst last. */
public enum Health {
  /** As declared. */
  OK,
  /** Working, with an operation in progress, such as a resync or a start. */
  BUSY,
  /** Working, with lost redundancy or not as declared. */
  DEGRADED,
  /** Does not exist. */
  ABSENT,
  /** The state could not be determined. */
  UNKNOWN,
  /** Not working. */
  FAILED
}
