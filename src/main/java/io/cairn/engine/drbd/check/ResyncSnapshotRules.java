package io.cairn.engine.drbd.check;

import io.cairn.contract.BlockProvider;
import io.cairn.contract.Context;
import io.cairn.contract.snapshot.SnapshotTags;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.ResyncSnapshots;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.Layer;
import io.cairn.graph.Manual;
import java.util.List;
import java.util.Optional;

/** The check for a before-resync snapshot that remains while no resync runs. */
record ResyncSnapshotRules(ResourceView view, Context context) {

  List<Finding> findings() {
    return view.seen().stream().flatMap(on -> of(on).stream()).toList();
  }

  private Optional<Finding> of(ResourceView.OnNode on) {
    if (on.minor().filter(ProcDrbd.Minor::isSyncTarget).isPresent()) {
      return Optional.empty();
    }
    return new ResyncSnapshots(view.declared(), context.cluster())
        .volume(on.node())
        .flatMap(volume -> left(on, volume));
  }

  private Optional<Finding> left(ResourceView.OnNode on, Layer volume) {
    return context
        .engines()
        .of(volume, BlockProvider.class)
        .flatMap(engine -> engine.resyncSnapshotTime(volume, on.node(), context))
        .map(taken -> on.isUpToDate() ? needless(on, taken) : lastState(on, taken));
  }

  private Finding needless(ResourceView.OnNode on, String taken) {
    return Finding.warning(Code.DRBD_RESYNC_SNAPSHOT_LEFT)
        .at(Location.replica(view.name(), on.node()))
        .saw("a snapshot of " + taken + ", and an up-to-date replica", "none")
        .because(
            "The snapshot grows as the volume changes, and no new snapshot is taken before a resync while it exists.",
            "The next complete resync removes the snapshot. To remove it now:\n  cairn snapshot delete "
                + view.name()
                + " "
                + SnapshotTags.BEFORE_RESYNC);
  }

  private Finding lastState(ResourceView.OnNode on, String taken) {
    return Finding.warning(Code.DRBD_RESYNC_INCOMPLETE)
        .at(Location.replica(view.name(), on.node()))
        .saw(
            "a snapshot of "
                + taken
                + ", and the replica "
                + on.minor().map(minor -> minor.disk().local().toString()).orElse("down"),
            "an up-to-date replica")
        .because(
            "The replica is inconsistent: a mix of old and new blocks. The snapshot holds its state from before the resync.",
            "When the peer returns, the resync continues and the snapshot is removed. If the peer is lost for good:\n  "
                + Manual.SOURCE_DIED);
  }
}
