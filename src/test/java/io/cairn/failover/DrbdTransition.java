package io.cairn.failover;

/** A state change of one device. */
record DrbdTransition(DrbdState from, DrbdState to) {}
