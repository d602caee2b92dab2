package io.cairn.engine.pacemaker;

import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import java.time.Duration;
import java.util.List;

/**
 * The timeouts of Corosync, qdevice, SBD and Pacemaker. All follow from how long a node may be
 * silent, and keep {@code syncTimeout < watchdog <= stonithWatchdog / 2} (sbd(8); ClusterLabs/sbd,
 * src/sbd-cluster.c).
 *
 * @param nodeTimeout in seconds
 * @param nodes how many run Corosync
 */
record Timing(int nodeTimeout, int nodes) {
  /** A WAN link drops out for seconds at times, so its default is as long as DRBD's timeout. */
  static Timing of(Members members) {
    boolean isWan = members.resources().stream().anyMatch(each -> isWan(each, members));
    Duration timeout =
        members.cluster().policy().nodeTimeout().orElse(Duration.ofSeconds(isWan ? 10 : 3));
    return new Timing(Math.toIntExact(timeout.toSeconds()), members.nodes().size());
  }

  private static boolean isWan(Drbd resource, Members members) {
    List<NodeName> nodes = members.cluster().nodesOf(resource);
    return resource.options().link().between(nodes.getFirst(), nodes.getLast())
        == DrbdOptions.Link.WAN;
  }

  /** The token timeout, as written in corosync.conf. */
  int tokenMillis() {
    return nodeTimeout * 1000;
  }

  /** Corosync adds 650 ms for each node beyond two (corosync.conf(5), token_coefficient). */
  int effectiveTokenMillis() {
    return tokenMillis() + 650 * (nodes - 2);
  }

  /**
   * With two nodes the survivor has no peer to agree with, so a fifth of the token timeout is safe;
   * otherwise consensus must exceed it (corosync.conf(5), consensus; Red Hat Enterprise Linux 5,
   * Cluster Administration, E.3).
   */
  int consensusMillis() {
    return nodes == 2 ? tokenMillis() / 5 : effectiveTokenMillis() * 12 / 10;
  }

  /** Seconds after which all nodes know which one is lost. */
  int settled() {
    return Math.ceilDiv(effectiveTokenMillis() + consensusMillis(), 1000);
  }

  /**
   * Seconds. The witness drops a silent node after 1.2 times this, and votes only then
   * (corosync-qdevice, qdevice-net-instance.c and qnetd-client-dpd-timer.c).
   */
  int qdeviceTimeout() {
    return Math.max(4, nodeTimeout);
  }

  /** Seconds that a new membership waits for the witness's vote. */
  int syncTimeout() {
    return Math.max(10, nodeTimeout);
  }

  /**
   * Seconds. The margin covers the 4 s in which SBD notices that its watcher is silent
   * (src/sbd-inquisitor.c), and that two nodes may detect the token loss a fifth of its timeout
   * apart.
   */
  int watchdog() {
    return Math.max(syncTimeout(), settled()) + Math.max(5, nodeTimeout / 5);
  }

  /** Seconds after which a lost node is assumed to have reset itself. */
  int stonithWatchdog() {
    return 2 * watchdog();
  }

  /** Seconds that a node must wait after its reset before it joins, while fencing completes. */
  int rejoinDelay() {
    return settled() + syncTimeout() + stonithWatchdog();
  }
}
