package io.cairn.failover;

import io.cairn.graph.name.NodeName;

/** One of the two nodes. */
final class ModelNode implements Cloneable {
  enum Power {
    ON,
    BOOTING,
    OFF
  }

  /** PANICKED: Pacemaker has exited, and the reset is certain. */
  enum Daemons {
    STOPPED,
    RUNNING,
    PANICKED
  }

  /** Pacemaker's view of the peer. FENCING: unclean, and stonith-watchdog-timeout is running. */
  enum PeerView {
    UNCLEAN,
    FENCING,
    OFFLINE,
    MEMBER
  }

  /** RESUMED: the node runs again after a pause, and its Corosync has not noticed the pause yet. */
  enum Pause {
    NONE,
    PAUSED,
    RESUMED
  }

  /** The values of the attribute cairn-replica-r0. */
  enum Verdict {
    UNSET,
    UPTODATE,
    USABLE,
    REMOTE,
    UNUSABLE
  }

  /** An action that the scheduler has decided on. */
  enum Pending {
    NONE,
    START,
    STOP
  }

  final int index;
  ModelReplica replica;
  NodeFiles files;
  Power power = Power.ON;
  Pause pause = Pause.NONE;
  boolean isRootFull;
  boolean reachesWitness = true;
  boolean runsStack;
  boolean runsBootUnit;
  boolean isBlockedOnWitness;

  /**
   * A person has failed over from this node, and neither the witness nor a saved CIB records that.
   */
  boolean isOverruled;

  /** The resource file names no peer. */
  boolean isSingle;

  boolean isLayerBroken;
  boolean isLayerStopped;

  /** Hidden from the scripts: the layer's last start on this node has failed. */
  boolean hasFailedLayer;

  /** The attribute cairn-failed-r0. */
  boolean reportsFailure;

  Daemons daemons = Daemons.STOPPED;
  PeerView view = PeerView.UNCLEAN;
  boolean hadQuorum;
  boolean hasForcedQuorum;

  /** corosync-qdevice is stopped, and quorum.device.votes is 0. */
  boolean hasSuspendedWitness;

  /** It has had quorum since its peer began to wait for its watchdog. */
  boolean isReprieved;

  ModelCib cib = ModelCib.EMPTY;
  ModelCib savedCib = ModelCib.EMPTY;
  boolean savesCib = true;
  Verdict verdict = Verdict.UNSET;
  boolean isAvoided;
  boolean hasFailedStart;
  Pending pending = Pending.NONE;

  ModelNode(int index, ModelReplica replica, NodeFiles files) {
    this.index = index;
    this.replica = replica;
    this.files = files;
  }

  NodeName name() {
    return Design.NODES.get(index);
  }

  boolean isOn() {
    return power == Power.ON;
  }

  boolean isPaused() {
    return pause == Pause.PAUSED;
  }

  boolean runsPacemaker() {
    return daemons == Daemons.RUNNING;
  }

  boolean seesPeerUnclean() {
    return view == PeerView.UNCLEAN || view == PeerView.FENCING;
  }

  /** After one failed write Pacemaker saves nothing more (based_io.c, cib_diskwrite_complete). */
  void store(ModelCib changed) {
    cib = changed;
    savesCib &= !isRootFull;
    if (savesCib) {
      savedCib = changed;
    }
  }

  long key() {
    return new StateKey.Bits()
        .add(files.id, 16)
        .add(power, 2)
        .add(isRootFull)
        .add(reachesWitness)
        .add(runsStack)
        .add(runsBootUnit)
        .add(isBlockedOnWitness)
        .add(isOverruled)
        .add(isSingle)
        .add(isLayerBroken)
        .add(isLayerStopped)
        .add(hasFailedLayer)
        .add(reportsFailure)
        .add(daemons, 2)
        .add(view, 2)
        .add(hadQuorum)
        .add(hasForcedQuorum)
        .add(hasSuspendedWitness)
        .add(pause, 2)
        .add(isReprieved)
        .add(cib.bits(), 6)
        .add(savedCib.bits(), 6)
        .add(savesCib)
        .add(verdict, 3)
        .add(isAvoided)
        .add(hasFailedStart)
        .add(pending, 2)
        .value();
  }

  ModelNode copy() {
    try {
      ModelNode copy = (ModelNode) clone();
      copy.replica = replica.copy();
      return copy;
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public String toString() {
    if (!isOn()) {
      return power.toString();
    }
    return replica.procDrbd().replace(" 0: ", "").strip()
        + (runsStack ? " running" : "")
        + (isBlockedOnWitness ? " blocked" : "")
        + (cib.bans(this) ? " banned" : "")
        + (replica.hasAllWrites ? "" : " STALE");
  }
}
