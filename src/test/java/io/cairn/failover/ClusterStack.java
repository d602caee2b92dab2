package io.cairn.failover;

import io.cairn.failover.ModelNode.Daemons;
import io.cairn.failover.ModelNode.PeerView;
import io.cairn.failover.ModelNode.Pending;
import java.util.List;

/** Corosync, SBD, and Pacemaker's controller and fencer, on one node. */
record ClusterStack(ModelWorld world, ModelNode node) {
  private ModelNode peer() {
    return world.peer(node);
  }

  private Design design() {
    return world.model.design;
  }

  void start() {
    node.daemons = Daemons.RUNNING;
    node.store(node.savedCib);
  }

  /** The daemons end, and with them all that they had in memory. */
  void exit(Daemons then) {
    world.hasRing = false;
    if (world.vote == node.index) {
      world.vote = ModelWorld.NOBODY;
    }
    node.daemons = then;
    node.view = PeerView.UNCLEAN;
    node.hadQuorum = false;
    node.hasForcedQuorum = false;
    node.hasSuspendedWitness = false;
    node.pause = ModelNode.Pause.NONE;
    world.witness().closeConnection(node);
    node.cib = node.savedCib;
    node.savesCib = true;
    node.verdict = ModelNode.Verdict.UNSET;
    node.isAvoided = false;
    node.hasFailedStart = false;
    node.reportsFailure = false;
    node.pending = Pending.NONE;
  }

  boolean canStop() {
    return canAct() && !isIoBlocked() && peer().pending == Pending.NONE;
  }

  boolean isIoBlocked() {
    return node.runsStack && (node.replica.isSuspended || world.drbd(node).hasDeadSession());
  }

  void stop() {
    if (node.runsStack) {
      world.tools(node).run(NodeTools.Script.STACK_STOP);
    }
    world.tools(node).run(NodeTools.Script.AGENT_STOP);
    if (world.hasRing) {
      peer().view = PeerView.OFFLINE;
    }
    exit(Daemons.STOPPED);
    world.witness().elect();
  }

  /** votequorum(5): two_node with wait_for_all keeps a quorum once gained. */
  boolean isQuorate() {
    return node.runsPacemaker()
        && (node.view == PeerView.MEMBER
            || node.hasForcedQuorum
            || (design().hasWitness() ? world.vote == node.index : node.hadQuorum));
  }

  /**
   * corosync-quorumtool -e 1. The witness's vote stays expected (votequorum.c, get_total_votes).
   */
  void expectOneVote() {
    node.hasForcedQuorum = !design().hasWitness() || node.hasSuspendedWitness;
  }

  boolean hasDeadRing() {
    return node.view == PeerView.MEMBER && !world.hasRing;
  }

  boolean canAct() {
    return isQuorate() && !hasDeadRing() && !node.seesPeerUnclean();
  }

  /** The node is silent for so long that DRBD, Corosync and the witness drop it. */
  void pause() {
    node.pause = ModelNode.Pause.PAUSED;
    world.hasRing = false;
    world.hasSession = false;
    world.witness().closeConnection(node);
  }

  /**
   * Both nodes form their new membership, which waits for the witness (sync_timeout). A node that
   * was paused does so on its own.
   */
  void noticeLoss() {
    if (!hasDeadRing()) {
      return;
    }
    node.pause = ModelNode.Pause.NONE;
    for (ModelNode each : world.nodes) {
      if (each.view == PeerView.MEMBER && each.pause == ModelNode.Pause.NONE) {
        each.view = PeerView.UNCLEAN;
      }
    }
    world.witness().elect();
  }

  /** controld_membership.c, crm_update_quorum. */
  void noticeQuorum() {
    node.hadQuorum |= isQuorate();
    if (node.runsPacemaker() && isWatchdogDue() && world.model.panicsWithoutQuorum) {
      exit(Daemons.PANICKED);
    }
    node.isReprieved =
        peer().view == PeerView.FENCING
            && node.isOn()
            && (node.isReprieved || (isQuorate() && !hasDeadRing()));
  }

  /** SBD spares a node that never had quorum, or has it again (sbd-pacemaker.c, compute_status). */
  boolean isWatchdogDue() {
    return node.daemons == Daemons.PANICKED
        || (design().hasWatchdogs() && node.hadQuorum && !isQuorate());
  }

  /**
   * Timing.rejoinDelay outlasts a pause that the peer's watchdog allows, and the time that its DRBD
   * and its node agent then need to notice: an assumption about time, see docs/guarantees.md.
   */
  boolean isPastRejoinDelay() {
    ModelNode peer = peer();
    boolean isUnaware =
        !peer.files.has(NodeFiles.WITNESS)
            && !peer.replica.state.primary()
            && (peer.files.hasConnectedProof() || world.drbd(peer).hasDeadSession());
    return !world.model.panicsWithoutQuorum || (peer.pause == ModelNode.Pause.NONE && !isUnaware);
  }

  boolean canJoin() {
    return !world.isSplit && isAlone(node) && isAlone(peer());
  }

  private static boolean isAlone(ModelNode each) {
    return each.runsPacemaker()
        && (each.view == PeerView.UNCLEAN
            || each.view == PeerView.OFFLINE
            || each.pause == ModelNode.Pause.RESUMED);
  }

  /**
   * Joins with this node's CIB. Epochs are not modelled: either CIB may win, but for admin_epoch.
   */
  void join() {
    ModelCib winner = (peer().cib.leads() ? peer() : node).cib.withLead(false);
    world.hasRing = true;
    world.vote = ModelWorld.NOBODY;
    for (ModelNode each : world.nodes) {
      each.view = PeerView.MEMBER;
      each.hasForcedQuorum = false;
      each.hasSuspendedWitness = false;
      each.pause = ModelNode.Pause.NONE;
      each.savedCib = each.savedCib.withLead(false);
      each.store(winner);
    }
  }

  /** An update returns only once Corosync has a membership, and reaches all of its members. */
  void update(ModelCib changed) {
    noticeLoss();
    if (changed.equals(node.cib)) {
      return;
    }
    node.store(changed);
    if (world.hasRing) {
      peer().store(changed);
    }
  }

  /** The clock is ahead of any admin_epoch that the absent peer has. */
  void raiseEpochToClock() {
    update(node.cib.withLead(true));
    peer().savedCib = peer().savedCib.withLead(false);
    peer().cib = peer().cib.withLead(false);
  }

  boolean wantsFencing() {
    return isQuorate() && node.view == PeerView.UNCLEAN && !canJoin();
  }

  /** A BMC loses power with its server. */
  boolean canUseBmc() {
    return wantsFencing() && design().hasBmcs() && peer().power != ModelNode.Power.OFF;
  }

  void fenceByBmc() {
    world.powerDown(peer(), ModelNode.Power.BOOTING);
    node.view = PeerView.OFFLINE;
  }

  /**
   * The timer ignores quorum, and proves nothing (fenced_remote.c, remote_op_watchdog_done). It
   * only outlasts a watchdog that ran all the time, which also ends a pause.
   */
  boolean canEndWatchdogWait() {
    return node.view == PeerView.FENCING
        && peer().pause == ModelNode.Pause.NONE
        && (peer().isReprieved || !world.stack(peer()).isWatchdogDue());
  }

  /** Starts, monitors or stops the node agent. */
  void runAgent() {
    boolean isStarted = node.files.has(NodeFiles.MEMBER);
    // an assumption about time, see docs/guarantees.md
    if (!isStarted && !world.hasRing && world.drbd(node).hasDeadSession()) {
      return;
    }
    if (canAct() && isStarted == node.cib.hasInStandby(node)) {
      world.tools(node).run(isStarted ? NodeTools.Script.AGENT_STOP : NodeTools.Script.AGENT_START);
    } else if (isStarted) {
      world.tools(node).run(NodeTools.Script.AGENT_MONITOR);
      DrbdState state = node.replica.state;
      node.replica.sawItselfStale |=
          node.cib.bans(node)
              && !state.isConnected()
              && state.hasDisk()
              && !node.replica.hasAllWrites;
    }
  }

  boolean canSchedule() {
    return canAct()
        && node.pending == Pending.NONE
        && (!world.hasRing || (node.index == 0 && peer().pending == Pending.NONE));
  }

  void schedule() {
    List<ModelNode> members = world.hasRing ? world.nodes : List.of(node);
    int chosen = world.model.scheduler.place(members);
    for (ModelNode each : members) {
      if (each.runsStack) {
        each.pending = each.index == chosen ? Pending.NONE : Pending.STOP;
        if (design().hasLayer() && chosen == world.peer(each).index) {
          world.layer(each).checkMove();
        }
        return;
      }
    }
    if (chosen != ModelWorld.NOBODY && world.nodes.get(chosen).files.has(NodeFiles.MEMBER)) {
      world.nodes.get(chosen).pending = Pending.START;
    }
  }

  /** A stop that blocks times out, and the node is fenced. */
  void execute() {
    Pending action = node.pending;
    node.pending = Pending.NONE;
    if (action == Pending.START && world.tools(node).run(NodeTools.Script.STACK_START) == 0) {
      return;
    }
    node.hasFailedStart |= action == Pending.START;
    if (isIoBlocked()) {
      world.powerDown(node, ModelNode.Power.BOOTING);
    } else {
      world.tools(node).run(NodeTools.Script.STACK_STOP);
    }
  }
}
