package io.cairn.graph;

import java.util.Optional;

/** A layer that is allocated from a volume group. */
public sealed interface InVolumeGroup extends LvmLayer permits ThinPool, Volume {
  /** The physical volumes to allocate from; any of the group's if empty. */
  default Optional<Below> on() {
    return Optional.empty();
  }
}
