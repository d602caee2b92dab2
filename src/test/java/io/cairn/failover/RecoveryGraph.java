package io.cairn.failover;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The reactions and repairs between numbered states, to find a state from which none leads to a
 * goal.
 */
final class RecoveryGraph {
  private final BitSet recoverable = new BitSet();
  private int[] edges = new int[1024];
  private int used;

  void addGoal(int state) {
    recoverable.set(state);
  }

  void addEdge(int from, int to) {
    if (recoverable.get(to)) {
      recoverable.set(from);
    }
    if (recoverable.get(from)) {
      return;
    }
    if (used == edges.length) {
      edges = Arrays.copyOf(edges, 2 * used);
    }
    edges[used++] = from;
    edges[used++] = to;
  }

  /** The lowest such state, once all edges are known; the number of states if there is none. */
  int firstDeadEnd() {
    int known = -1;
    while (known != recoverable.cardinality()) {
      known = recoverable.cardinality();
      for (int i = used - 2; i >= 0; i -= 2) {
        if (recoverable.get(edges[i + 1])) {
          recoverable.set(edges[i]);
        }
      }
    }
    return recoverable.nextClearBit(0);
  }
}
