package io.cairn.failover;

/** corosync-qnetd, and each node's corosync-qdevice. */
record ModelWitness(ModelWorld world) {
  boolean isConnected(ModelNode node) {
    return world.model.design.hasWitness()
        && world.isWitnessOn
        && node.reachesWitness
        && !node.isBlockedOnWitness
        && node.runsPacemaker()
        && !node.hasSuspendedWitness;
  }

  /** The node closes its socket: after any delay, but before it opens a new one. */
  void closeConnection(ModelNode node) {
    node.files = node.files.withoutWitness();
  }

  /**
   * ffsplit: the better heuristics, then the present holder, then the lowest node ID
   * (corosync-qdevice(8)). The witness waits for each node's new membership, unless it has dropped
   * the node for its silence.
   */
  void elect() {
    if (world.nodes.stream()
        .anyMatch(
            node -> node.view == ModelNode.PeerView.MEMBER && node.pause == ModelNode.Pause.NONE)) {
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
    if (!isConnected(candidate) || candidate.pause != ModelNode.Pause.NONE) {
      return 0;
    }
    DrbdState state = candidate.replica.state;
    boolean passes = state.primary() || (state.isUpToDate() && state.knowsPeerIsOlder());
    return (passes ? 3 : 1) + (world.vote == candidate.index ? 1 : 0);
  }

  /** The output of corosync-quorumtool -s, to which the node is db1. */
  String quorumStatus(ModelNode node) {
    boolean seesPeer = node.view == ModelNode.PeerView.MEMBER;
    return "Quorum information\nNodes: "
        + (seesPeer ? 2 : 1)
        + "\nNode ID: 1\n"
        + (world.stack(node).isQuorate()
            ? "Quorate: Yes\nQuorum: 2\nFlags: Quorate"
            : "Quorate: No\nQuorum: 2\nFlags:")
        + " Qdevice\nMembership information\n 1 1 db1 (local)"
        + (seesPeer ? "\n 2 1 db2" : "");
  }
}
