/**
 * Rehearsals: a standby starts a workload on an LVM snapshot of its replica, which is what a power
 * cut would leave, and discards it.
 *
 * <p>No script of a failover knows of them. A rehearsal watches the node, and gives way.
 */
@NullMarked
package io.cairn.engine.rehearsal;

import org.jspecify.annotations.NullMarked;
