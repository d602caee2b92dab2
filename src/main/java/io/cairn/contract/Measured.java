package io.cairn.contract;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.name.NodeName;
import java.util.List;
import java.util.Optional;

/** An engine with figures for monitoring systems, beyond those in its states. */
public interface Measured {

  /** The figures of the nodes that answered. */
  List<Measurement> measurements(Context context);

  /**
   * One figure of a node, or of a layer on it.
   *
   * @param value in the unit of its kind
   */
  record Measurement(Kind kind, NodeName node, Optional<LayerName> layer, long value) {}

  /** The kinds of figures. */
  enum Kind {
    /** The bytes of a DRBD resource that the peer lacks, or that a verification found to differ. */
    OUT_OF_SYNC,
    /** 1 if the node is in a partition with quorum, otherwise 0. */
    QUORUM,
    /** The start of the last complete backup in seconds since the epoch; 0 if there is none. */
    LAST_BACKUP,
    /** The time of the last successful restore test, in the same way. */
    LAST_RESTORE_TEST,
    /** The time of the last rehearsal that passed, in the same way. */
    LAST_REHEARSAL,
    /** The seconds that the copy took to start in that rehearsal. */
    REHEARSAL_START
  }
}
