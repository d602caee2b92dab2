/**
 * The exhaustive search of failure sequences; see docs/dev/failover-search.md. DRBD, Corosync and
 * Pacemaker's controller are modelled. Cairn's scripts, its commands and Pacemaker's scheduler are
 * the real ones.
 */
@NullMarked
package io.cairn.failover;

import org.jspecify.annotations.NullMarked;
