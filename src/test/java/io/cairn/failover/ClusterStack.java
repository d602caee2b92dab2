package io.cairn.failover;

import io.cairn.failover.ModelNode.Daemons;
import io.cairn.failover.ModelNode.PeerView;
import io.cairn.failover.ModelNode.Pending;
import java.util.List;

/** Corosync, the quorum device, SBD, and Pacemaker's controller and fencer, on one node. */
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
    node.cib = node.savedCib;
    node.savesCib = true;
    node.verdict = ModelNode.Verdict.UNSET;
    node.isAvoided = false;
    node.hasFailedStart = false;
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
    elect();
  }

  /** votequorum(5): two_node with wait_for_all keeps a quorum once gained. */
  boolean isQuorate() {
    return node.runsPacemaker()
        && (node.view == PeerView.MEMBER
            || node.hasForcedQuorum
            || (design().hasWitness() ? world.vote == node.index : node.hadQuorum));
  }

  boolean hasDeadRing() {
    return node.view == PeerView.MEMBER && !world.hasRing;
  }

  boolean canAct() {
    return isQuorate() && !hasDeadRing() && !node.seesPeerUnclean();
  }

  /** Both nodes form their new membership, which waits for the witness (sync_timeout). */
  void noticeLoss() {
    if (!hasDeadRing()) {
      return;
    }
    for (ModelNode each : world.nodes) {
      if (each.view == PeerView.MEMBER) {
        each.view = PeerView.UNCLEAN;
      }
    }
    elect();
  }

  /**
   * ffsplit: the better heuristics, then the present holder, then the lowest node ID
   * (corosync-qdevice(8)).
   */
  void elect() {
    if (node.view == PeerView.MEMBER || peer().view == PeerView.MEMBER) {
      return;
    }
    int first = score(world.nodes.getFirst());
    int second = score(world.nodes.getLast());
    if (first + second == 0) {
      world.vote = ModelWorld.NOBODY;
    } else {
      world.vote = first >= second ? 0 : 1;
    }
  }

  private int score(ModelNode candidate) {
    if (!design().hasWitness()
        || !world.isWitnessOn
        || !candidate.reachesWitness
        || !candidate.runsPacemaker()) {
      return 0;
    }
    DrbdState state = candidate.replica.state;
    boolean passes = state.primary() || (state.isUpToDate() && state.knowsPeerIsOlder());
    return (passes ? 3 : 1) + (world.vote == candidate.index ? 1 : 0);
  }

  /** controld_membership.c, crm_update_quorum. */
  void noticeQuorum() {
    node.hadQuorum |= isQuorate();
    if (node.runsPacemaker() && isWatchdogDue() && world.model.panicsWithoutQuorum) {
      exit(Daemons.PANICKED);
    }
    node.isReprieved =
        peer().view == PeerView.FENCING && node.isOn() && (node.isReprieved || isQuorate());
  }

  /** SBD spares a node that never had quorum, or has it again (sbd-pacemaker.c, compute_status). */
  boolean isWatchdogDue() {
    return node.daemons == Daemons.PANICKED
        || (design().hasWatchdogs() && node.hadQuorum && !isQuorate());
  }

  boolean canJoin() {
    return !world.isSplit && isAlone(node) && isAlone(peer());
  }

  private static boolean isAlone(ModelNode each) {
    return each.runsPacemaker() && (each.view == PeerView.UNCLEAN || each.view == PeerView.OFFLINE);
  }

  /**
   * Joins with this node's CIB. Epochs are not modelled: either CIB may win, but for admin_epoch.
   */
  void join() {
    ModelCib winner = (peer().cib.rank() > node.cib.rank() ? peer() : node).cib.withRank(0);
    world.hasRing = true;
    world.vote = ModelWorld.NOBODY;
    for (ModelNode each : world.nodes) {
      each.view = PeerView.MEMBER;
      each.hasForcedQuorum = false;
      each.savedCib = each.savedCib.withRank(0);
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

  /** The clock is ahead of any admin_epoch that the peer, which is off, has saved. */
  void raiseEpochToClock() {
    update(node.cib.withRank(2));
    peer().savedCib = peer().savedCib.withRank(Math.min(1, peer().savedCib.rank()));
    peer().cib = peer().savedCib;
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
   * only outlasts a watchdog that ran all the time.
   */
  boolean canEndWatchdogWait() {
    return node.view == PeerView.FENCING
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
