package io.cairn.protect;

import io.cairn.contract.DiskState;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.GenerationIds;
import java.util.Optional;

/**
 * What the two replicas know of a first sync whose end Cairn has not seen.
 *
 * @param peer empty if it does not answer
 */
record InitialCopy(ResourceView.OnNode source, Optional<ResourceView.OnNode> peer) {
  /** Whether one side proves that only the source's disk is complete, and neither contradicts. */
  boolean isUnfinished() {
    return !isIncomplete(source)
        && source.ids().filter(ids -> !ids.isUpToDate()).isEmpty()
        && !seesPeerAs(DiskState.UP_TO_DATE)
        && peer.filter(InitialCopy::mayHaveData).isEmpty()
        && (peer.filter(InitialCopy::isIncomplete).isPresent() || sourceKnows());
  }

  /** The peer's state Inconsistent outlasts the connection (drbd_state.c, sanitize_state). */
  private boolean sourceKnows() {
    return seesPeerAs(DiskState.INCONSISTENT)
        || source.ids().filter(this::showsPeerBehind).isPresent();
  }

  /**
   * The flag is as old as the last write to the metadata, and is also set for a complete, Outdated
   * peer (drbd_state.c, _drbd_set_state). That may have taken over from a source that has stopped.
   */
  private boolean showsPeerBehind(GenerationIds ids) {
    boolean isUnrivalled =
        (source.isPrimary() && source.isUpToDate())
            || peer.filter(ResourceView.OnNode::isNew).isPresent();
    return ids.hasNeverSynced() || (isUnrivalled && ids.tracksChanges() && ids.isPeerOutdated());
  }

  private boolean seesPeerAs(DiskState state) {
    return source.minor().filter(minor -> minor.disk().peer() == state).isPresent();
  }

  private static boolean isIncomplete(ResourceView.OnNode on) {
    return on.minor().filter(minor -> minor.disk().local() == DiskState.INCONSISTENT).isPresent()
        || on.ids().filter(ids -> !ids.isConsistent()).isPresent();
  }

  private static boolean mayHaveData(ResourceView.OnNode on) {
    return on.isPrimary()
        || on.isUpToDate()
        || on.known().mark().isPresent()
        || on.ids().filter(GenerationIds::isConsistent).isPresent();
  }
}
