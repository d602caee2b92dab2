package io.cairn.contract.snapshot;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.unit.Size;
import java.util.Optional;

/**
 * An existing snapshot.
 *
 * @param layer its origin
 * @param node the node that has the file system mounted, or has the volume
 * @param created its creation time as the node records it, as in {@code 2026-11-20 14:39:56 +0000}
 * @param schedule the period of its schedule, as in {@code 1h}; empty for a manual snapshot
 * @param room its own copy-on-write space; empty if it uses that of a pool or a file system
 */
public record Snapshot(
    LayerName layer,
    SnapshotName name,
    NodeName node,
    String created,
    Optional<String> schedule,
    Optional<Space> room) {

  /**
   * The copy-on-write space of a snapshot.
   *
   * @param used in percent; empty if the snapshot is not active
   */
  public record Space(Size size, Optional<Double> used, Validity validity) {}

  /** The usability of a snapshot for a rollback. */
  public enum Validity {
    GOOD,
    /** The snapshot overflowed, and was invalidated. */
    LOST
  }
}
