package io.cairn.engine.lxc;

import io.cairn.contract.snapshot.SnapshotName;
import io.cairn.contract.step.Step;
import java.util.List;

/** The origin of snapshots on Btrfs: a container, or a whole file system. */
sealed interface SnapshotSource permits ContainerSnapshot, SnapshotSet {
  Step create(SnapshotName name);

  /** Restores the snapshot, and keeps the current state as another snapshot. */
  List<Step> restore(SnapshotName name);

  Step delete(SnapshotName name);
}
