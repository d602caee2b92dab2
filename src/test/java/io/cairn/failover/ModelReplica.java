package io.cairn.failover;

import io.cairn.contract.DiskState;

/** One replica: its device in the kernel, its metadata on disk, and what only the search knows. */
final class ModelReplica implements Cloneable {
  /** The fence-peer handler of a primary. */
  enum Fencing {
    IDLE,
    RUNNING,
    SUCCEEDED
  }

  boolean isUp;
  DrbdState state = DrbdState.DOWN;
  boolean isSuspended;
  boolean needsNewUuid;
  Fencing fencing = Fencing.IDLE;

  /** ed_uuid: the generation that the device last exposed. */
  int exposedUuid;

  /** 0 in metadata that was just created. */
  int currentUuid = 1;

  int bitmapUuid;

  /** The state in which the disk attaches. */
  DiskState savedDisk = DiskState.CONSISTENT;

  boolean savedPeerOutdated;
  boolean savedPrimary;
  boolean crashedPrimary;
  boolean isBroken;
  ModelLog log;

  /** Hidden from all scripts and commands. */
  boolean hasAllWrites = true;

  /** Also hidden: the node has seen that the resource was in use without this replica. */
  boolean sawItselfStale;

  ModelReplica(ModelLog log) {
    this.log = log;
  }

  String procDrbd() {
    return isUp ? " 0: " + state + " C " + (isSuspended ? "s" : "r") + "-----\n" : "";
  }

  /** As drbdadm get-gi prints them. */
  String generationIds() {
    if (currentUuid == 0) {
      return "0000000000000004" + ":0000000000000000".repeat(3) + ":0:0:0:0:0:0:0";
    }
    return "00000000000"
        + currentUuid
        + "0000:00000000000"
        + bitmapUuid
        + "0000:000000000A000000:000000000B000000:"
        + (savedDisk == DiskState.INCONSISTENT ? "0:" : "1:")
        + (savedDisk == DiskState.CONSISTENT ? "1" : "0")
        + ":0:0:0:0:0";
  }

  long key() {
    return new StateKey.Bits()
        .add(isUp)
        .add(state.conn(), 3)
        .add(state.primary())
        .add(state.peerPrimary())
        .add(state.disk(), 4)
        .add(state.pdsk(), 4)
        .add(isSuspended)
        .add(needsNewUuid)
        .add(fencing, 2)
        .add(exposedUuid, 4)
        .add(currentUuid, 4)
        .add(bitmapUuid, 4)
        .add(savedDisk, 4)
        .add(savedPeerOutdated)
        .add(savedPrimary)
        .add(crashedPrimary)
        .add(isBroken)
        .add(log.id, 12)
        .add(hasAllWrites)
        .add(sawItselfStale)
        .value();
  }

  ModelReplica copy() {
    try {
      return (ModelReplica) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }
}
