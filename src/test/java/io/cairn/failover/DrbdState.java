package io.cairn.failover;

import io.cairn.contract.DiskState;

/** The state of a DRBD device, as in /proc/drbd. Disk states are ordered as in drbd.h. */
record DrbdState(Conn conn, boolean primary, boolean peerPrimary, DiskState disk, DiskState pdsk) {
  static final DrbdState DOWN =
      new DrbdState(Conn.STAND_ALONE, false, false, DiskState.DISKLESS, DiskState.UNKNOWN);

  enum Conn {
    STAND_ALONE("StandAlone"),
    DISCONNECTING("Disconnecting"),
    NETWORK_FAILURE("NetworkFailure"),
    TEAR_DOWN("TearDown"),
    WAITING("WFConnection"),
    CONNECTED("Connected"),
    SYNC_SOURCE("SyncSource"),
    SYNC_TARGET("SyncTarget");

    final String word;

    Conn(String word) {
      this.word = word;
    }
  }

  boolean isConnected() {
    return conn.compareTo(Conn.CONNECTED) >= 0;
  }

  boolean hasDisk() {
    return disk != DiskState.DISKLESS;
  }

  boolean isUpToDate() {
    return disk == DiskState.UP_TO_DATE;
  }

  boolean isInSync() {
    return conn == Conn.CONNECTED && isUpToDate() && pdsk == DiskState.UP_TO_DATE;
  }

  boolean knowsPeerIsOlder() {
    return pdsk == DiskState.OUTDATED || pdsk == DiskState.INCONSISTENT;
  }

  boolean needsFencing() {
    return primary && !isConnected() && pdsk == DiskState.UNKNOWN;
  }

  DrbdState with(Conn other) {
    return new DrbdState(other, primary, peerPrimary, disk, pdsk);
  }

  DrbdState withPrimary(boolean other) {
    return new DrbdState(conn, other, peerPrimary, disk, pdsk);
  }

  DrbdState withDisk(DiskState other) {
    return new DrbdState(conn, primary, peerPrimary, other, pdsk);
  }

  DrbdState withPdsk(DiskState other) {
    return new DrbdState(conn, primary, peerPrimary, disk, other);
  }

  DrbdState withPeer(DrbdState peer) {
    return new DrbdState(conn, primary, peer.primary, disk, peer.disk);
  }

  /** The implied changes (drbd_state.c, sanitize_state). */
  DrbdState sanitized() {
    if (!isConnected()) {
      return new DrbdState(
          conn, primary, false, disk, knowsPeerIsOlder() ? pdsk : DiskState.UNKNOWN);
    }
    if (conn == Conn.CONNECTED || !hasDisk() || pdsk == DiskState.DISKLESS) {
      return new DrbdState(Conn.CONNECTED, primary, peerPrimary, upgraded(disk), upgraded(pdsk));
    }
    return conn == Conn.SYNC_SOURCE
        ? withDisk(DiskState.UP_TO_DATE).withPdsk(DiskState.INCONSISTENT)
        : withDisk(DiskState.INCONSISTENT).withPdsk(DiskState.UP_TO_DATE);
  }

  private static DiskState upgraded(DiskState disk) {
    return disk == DiskState.CONSISTENT || disk == DiskState.OUTDATED ? DiskState.UP_TO_DATE : disk;
  }

  String role() {
    return primary ? "Primary" : "Secondary";
  }

  String peer() {
    if (!isConnected()) {
      return "Unknown";
    }
    return peerPrimary ? "Primary" : "Secondary";
  }

  @Override
  public String toString() {
    return "cs:" + conn.word + " ro:" + role() + "/" + peer() + " ds:" + disk + "/" + pdsk;
  }
}
