package io.cairn.failover;

import static io.cairn.contract.DiskState.CONSISTENT;
import static io.cairn.contract.DiskState.DISKLESS;
import static io.cairn.contract.DiskState.INCONSISTENT;
import static io.cairn.contract.DiskState.OUTDATED;
import static io.cairn.contract.DiskState.UNKNOWN;
import static io.cairn.contract.DiskState.UP_TO_DATE;

import io.cairn.contract.DiskState;
import io.cairn.failover.DrbdState.Conn;
import java.util.List;

/**
 * DRBD 8.4.11 on one node. Each method names the functions of LINBIT/drbd-8.4 whose rules it
 * follows.
 */
record DrbdKernel(ModelWorld world, ModelNode node) {
  private ModelReplica own() {
    return node.replica;
  }

  private DrbdState state() {
    return own().state;
  }

  private DrbdKernel peer() {
    return world.drbd(world.peer(node));
  }

  /** The fencing policy belongs to the disk. */
  private boolean fences() {
    return world.model.design.isAutomatic() && state().hasDisk();
  }

  /** _drbd_set_state. */
  private void set(DrbdState wanted) {
    DrbdState old = state();
    DrbdState now = wanted.sanitized();
    if (now.equals(old)) {
      return;
    }
    ModelReplica own = own();
    own.state = now;
    own.log = own.log.after(old, now);
    world.model.transitions.add(new DrbdTransition(old, now));
    own.isSuspended |= fences() && now.needsFencing() && !old.needsFencing();
    own.sawItselfStale |= now.disk() == OUTDATED;
    if (now.isInSync()) {
      own.crashedPrimary = false;
      own.sawItselfStale = false;
    }
    if (now.hasDisk()) {
      own.savedDisk = now.isUpToDate() ? CONSISTENT : now.disk();
      own.savedPeerOutdated = now.knowsPeerIsOlder();
      own.savedPrimary = now.primary() || (now.peerPrimary() && now.pdsk() == DISKLESS);
      if (now.disk().compareTo(CONSISTENT) >= 0) {
        own.exposedUuid = own.currentUuid;
      }
    }
    afterChange(old, now);
  }

  /** after_state_ch, lost_contact_to_peer_data, w_after_conn_state_ch. */
  private void afterChange(DrbdState old, DrbdState now) {
    if (now.isConnected()) {
      own().needsNewUuid = false;
      own().isSuspended = false;
      own().fencing = ModelReplica.Fencing.IDLE;
    }
    boolean lostPeerData =
        old.pdsk() != now.pdsk()
            && (isReached(old.pdsk()) || old.pdsk() == UNKNOWN)
            && !isReached(now.pdsk());
    boolean servesDisklessPeer = now.pdsk() == DISKLESS && now.peerPrimary() && !old.peerPrimary();
    if ((lostPeerData || servesDisklessPeer)
        && (now.primary() || now.peerPrimary())
        && now.isUpToDate()
        && own().bitmapUuid == 0) {
      own().needsNewUuid = true;
    }
    if (!own().isSuspended || now.knowsPeerIsOlder()) {
      resume();
    }
  }

  private static boolean isReached(DiskState pdsk) {
    return pdsk != DISKLESS && pdsk != UNKNOWN && pdsk != OUTDATED;
  }

  /** drbd_adm_resume_io. */
  void resume() {
    if (own().needsNewUuid && state().hasDisk()) {
      newUuid();
    }
    own().needsNewUuid = false;
    own().isSuspended = false;
  }

  /** drbd_uuid_new_current; receive_uuids on a diskless peer. */
  private void newUuid() {
    int fresh = world.freshUuid();
    own().bitmapUuid = own().currentUuid;
    own().currentUuid = fresh;
    own().exposedUuid = fresh;
    if (world.hasSession && !peer().state().hasDisk()) {
      peer().own().exposedUuid = fresh;
    }
  }

  private void setAndSend(DrbdState wanted) {
    set(wanted);
    if (world.hasSession) {
      peer().set(peer().state().withPeer(state()));
    }
  }

  boolean hasDeadSession() {
    return state().isConnected() && !world.hasSession;
  }

  /** conn_disconnect. A request that needs the peer ends in the same way. */
  void noticeLoss() {
    if (hasDeadSession()) {
      lose(state().with(Conn.NETWORK_FAILURE), Conn.WAITING);
    }
  }

  private void lose(DrbdState closing, Conn then) {
    set(closing);
    set(state().with(then));
    if (fences() && state().needsFencing()) {
      own().fencing = ModelReplica.Fencing.RUNNING;
    }
  }

  void forceDisconnect() {
    world.hasSession = false;
    lose(state().with(Conn.DISCONNECTING), Conn.STAND_ALONE);
  }

  void listen() {
    if (own().isUp && state().conn() == Conn.STAND_ALONE && !node.isSingle) {
      set(state().with(Conn.WAITING));
    }
  }

  /** drbdadm adjust connects even if the attach has failed (drbdadm_main.c, _run_deferred_cmds). */
  void adjust() {
    own().isUp = true;
    attach();
    listen();
  }

  /** drbd_adm_down and conn_try_disconnect, of a secondary. A primary wants to see it outdated. */
  void down() {
    noticeLoss();
    DrbdState closing = state().with(Conn.DISCONNECTING);
    if (world.hasSession) {
      world.hasSession = false;
      DrbdState theirs = peer().state().with(Conn.TEAR_DOWN);
      if (peer().fences() && theirs.primary() && state().isUpToDate() && theirs.isUpToDate()) {
        closing = closing.withDisk(OUTDATED);
        theirs = theirs.withPdsk(OUTDATED);
      }
      own().sawItselfStale |= theirs.primary() && theirs.isUpToDate();
      peer().lose(theirs, Conn.WAITING);
    }
    lose(closing, Conn.STAND_ALONE);
    set(state().withDisk(DISKLESS));
    own().log = own().log.after(state(), DrbdState.DOWN);
    vanish();
  }

  /** The device is gone, and the metadata stays as it is. */
  void vanish() {
    world.hasSession = false;
    node.runsBootUnit = false;
    own().isUp = false;
    own().state = DrbdState.DOWN;
    own().isSuspended = false;
    own().needsNewUuid = false;
    own().fencing = ModelReplica.Fencing.IDLE;
    own().exposedUuid = 0;
  }

  /** A failed disk gets no metadata update. */
  void detach() {
    setAndSend(state().withDisk(DISKLESS));
  }

  boolean outdate() {
    boolean isValid =
        !state().primary() && !state().isConnected() && state().disk().compareTo(OUTDATED) >= 0;
    if (isValid) {
      set(state().withDisk(OUTDATED));
    }
    return isValid;
  }

  /** drbd_adm_attach. */
  void attach() {
    ModelReplica own = own();
    if (own.isBroken || state().hasDisk()) {
      return;
    }
    noticeLoss();
    boolean isInUse = state().primary() || state().peerPrimary();
    if (state().pdsk() != UP_TO_DATE
        && isInUse
        && own.exposedUuid != 0
        && own.exposedUuid != own.currentUuid) {
      return;
    }
    own.crashedPrimary |= own.savedPrimary;
    boolean isTrusted =
        own.savedPeerOutdated || state().pdsk() == OUTDATED || !world.model.design.isAutomatic();
    DrbdState attached =
        state().withDisk(own.savedDisk == CONSISTENT && isTrusted ? UP_TO_DATE : own.savedDisk);
    if (state().isConnected()) {
      if (peer().refuses(attached)) {
        peer().forceDisconnect();
      } else {
        handshake(attached);
      }
    } else if (!attached.primary() || attached.isUpToDate()) {
      set(own.savedPeerOutdated ? attached.withPdsk(OUTDATED) : attached);
    }
  }

  /** receive_uuids: a diskless primary accepts only the data that it has exposed. */
  private boolean refuses(DrbdState theirs) {
    return state().primary()
        && !state().hasDisk()
        && theirs.hasDisk()
        && own().exposedUuid != peer().own().currentUuid;
  }

  boolean canConnect() {
    return state().conn() == Conn.WAITING
        && peer().state().conn() == Conn.WAITING
        && !world.peer(node).isPaused()
        && !world.isSplit
        && !world.isReplicationCut;
  }

  boolean willBeRefused() {
    return canConnect() && peer().refuses(state());
  }

  /** drbd_connected: the diskless primary sends its state before it has read this node's UUIDs. */
  void connectInVain() {
    set(state().with(Conn.CONNECTED).withPeer(peer().state()));
    noticeLoss();
    peer().set(peer().state().with(Conn.STAND_ALONE));
  }

  /** A split brain of two readable disks. */
  boolean hasDiverged() {
    ModelReplica other = peer().own();
    return own().isUp
        && other.isUp
        && !own().isBroken
        && !other.isBroken
        && own().savedDisk != INCONSISTENT
        && other.savedDisk != INCONSISTENT
        && own().currentUuid != other.currentUuid
        && own().currentUuid != other.bitmapUuid
        && own().bitmapUuid != other.currentUuid;
  }

  /** The effect of --discard-my-data: this replica is the target of the next resync. */
  void discard() {
    forceDisconnect();
    peer().noticeLoss();
    own().savedDisk = INCONSISTENT;
    if (state().hasDisk()) {
      set(state().withDisk(INCONSISTENT));
    }
    listen();
    peer().listen();
  }

  /** receive_state, on both nodes. */
  void connect() {
    for (DrbdKernel side : List.of(this, peer())) {
      DrbdState theirs = side.peer().state();
      boolean hasNoData =
          side.state().primary()
              && !side.state().isUpToDate()
              && theirs.disk().compareTo(OUTDATED) < 0;
      if (side.refuses(theirs) || hasNoData) {
        side.set(side.state().with(Conn.STAND_ALONE));
        return;
      }
      // "can not thaw IO with an only Consistent peer": I/O resumes without the handler
      if (side.own().needsNewUuid
          && theirs.disk() == CONSISTENT
          && (!side.state().hasDisk() || side.compare(side.state()) == Conn.CONNECTED)) {
        side.resume();
        return;
      }
    }
    if ((state().primary() && peer().state().primary()) || !handshake(state())) {
      set(state().with(Conn.STAND_ALONE));
      peer().set(peer().state().with(Conn.STAND_ALONE));
    }
  }

  /** drbd_sync_handshake, which runs only if both nodes have a disk; drbd_start_resync. */
  private boolean handshake(DrbdState mine) {
    DrbdState theirs = peer().state();
    Conn result = mine.hasDisk() && theirs.hasDisk() ? compare(mine) : Conn.CONNECTED;
    if (result == Conn.STAND_ALONE) {
      return false;
    }
    Conn opposite = Conn.CONNECTED;
    if (result != Conn.CONNECTED) {
      boolean isSource = result == Conn.SYNC_SOURCE;
      DrbdKernel target = isSource ? peer() : this;
      if ((isSource ? mine : theirs).disk() == INCONSISTENT
          || (target.state().primary() && target.state().isUpToDate())) {
        return false;
      }
      target.beginResync();
      opposite = isSource ? Conn.SYNC_TARGET : Conn.SYNC_SOURCE;
    }
    world.hasSession = true;
    set(mine.with(result).withPeer(theirs));
    peer().set(theirs.with(opposite).withPeer(mine));
    return true;
  }

  /** drbd_uuid_compare, rules 36, 37, 40, 41, 50 and 70; StandAlone for a split brain. */
  private Conn compare(DrbdState mine) {
    ModelReplica own = own();
    ModelReplica other = peer().own();
    if ((mine.disk() == INCONSISTENT) != (other.state.disk() == INCONSISTENT)) {
      return source(mine.disk() != INCONSISTENT);
    }
    if (own.currentUuid != other.currentUuid) {
      boolean isAhead = own.bitmapUuid == other.currentUuid;
      return (isAhead || own.currentUuid == other.bitmapUuid) ? source(isAhead) : Conn.STAND_ALONE;
    }
    if ((own.bitmapUuid == 0) != (other.bitmapUuid == 0)) {
      return source(own.bitmapUuid != 0);
    }
    if (!own.crashedPrimary && !other.crashedPrimary) {
      return Conn.CONNECTED;
    }
    return source((mine.primary() || other.state.primary()) ? mine.primary() : own.crashedPrimary);
  }

  private static Conn source(boolean isSource) {
    return isSource ? Conn.SYNC_SOURCE : Conn.SYNC_TARGET;
  }

  /** On the target: drbd_gen_and_send_sync_uuid, receive_sync_uuid. */
  private void beginResync() {
    ModelReplica source = peer().own();
    if (!source.hasAllWrites) {
      world.violate("a stale replica is the source of a resync");
    }
    if (source.bitmapUuid == 0) {
      source.bitmapUuid = world.freshUuid();
    }
    own().currentUuid = source.bitmapUuid;
    own().bitmapUuid = 0;
    own().hasAllWrites = false;
  }

  /** On the target: drbd_resync_finished. */
  void finishResync() {
    own().currentUuid = peer().own().currentUuid;
    own().hasAllWrites = true;
    peer().own().bitmapUuid = 0;
    set(state().with(Conn.CONNECTED).withDisk(UP_TO_DATE));
    peer().set(peer().state().with(Conn.CONNECTED).withPdsk(UP_TO_DATE));
  }

  /** drbd_set_role, is_valid_state. */
  boolean promote(boolean force) {
    if (state().primary()) {
      return true;
    }
    noticeLoss();
    DrbdState now = state();
    if (now.isConnected()) {
      if (now.peerPrimary() || !(now.isUpToDate() || now.pdsk() == UP_TO_DATE)) {
        return false;
      }
      setAndSend(now.withPrimary(true));
    } else {
      if (now.disk().compareTo(force ? INCONSISTENT : CONSISTENT) < 0) {
        return false;
      }
      if (fences() && now.pdsk() == UNKNOWN) {
        if (!isPeerFenced(world.tools(node).run(NodeTools.Script.FENCE_PEER)) && !force) {
          return false;
        }
        set(now.withPdsk(OUTDATED));
      }
      set(state().withPrimary(true).withDisk(UP_TO_DATE));
    }
    if (state().hasDisk()
        && (!now.isConnected() || now.pdsk() == DISKLESS)
        && own().bitmapUuid == 0) {
      newUuid();
    }
    own().sawItselfStale &= !own().hasAllWrites;
    return true;
  }

  void demote() {
    node.runsStack = false;
    setAndSend(state().withPrimary(false));
  }

  /** conn_try_outdate_peer. */
  private static boolean isPeerFenced(int exit) {
    return exit == 4 || exit == 7;
  }

  /** Runs one round of the primary's handler. Its exit reaches DRBD in a separate event. */
  void runFencePeer() {
    if (own().fencing == ModelReplica.Fencing.SUCCEEDED) {
      own().fencing = ModelReplica.Fencing.IDLE;
      set(state().withPdsk(OUTDATED));
      return;
    }
    int exit = world.tools(node).run(NodeTools.Script.FENCE_PEER);
    if (exit != ScriptRuns.UNFINISHED) {
      own().fencing =
          isPeerFenced(exit) ? ModelReplica.Fencing.SUCCEEDED : ModelReplica.Fencing.IDLE;
    }
  }
}
