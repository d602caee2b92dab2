package io.cairn.engine.drbd.state;

import io.cairn.contract.step.Guard;

/** The known content of a backing disk's data area before DRBD uses it. */
public sealed interface BackingContent {
  /** Every byte was read and is zero. */
  record Zero() implements BackingContent {}

  /** The same plan creates the device, and it will read as zeros; the guard proves that. */
  record Fresh(Guard guard) implements BackingContent {}

  /** No signature and no data at the start, but not every byte is known to be zero. */
  record Unproven(String why) implements BackingContent {}

  /** A signature, or data at the start. */
  record Carries(String what) implements BackingContent {}

  /** Not examined: DRBD uses the disk, or it does not exist. */
  record NotAsked() implements BackingContent {}
}
