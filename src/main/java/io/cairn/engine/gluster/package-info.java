/**
 * GlusterFS volumes: directories (bricks) on several nodes, which many nodes mount as one file
 * system.
 *
 * <p>The daemons of the nodes with bricks (glusterd) keep the state and agree on it; Cairn queries
 * them, and sends its changes to one of them (gluster(8)).
 */
@NullMarked
package io.cairn.engine.gluster;

import org.jspecify.annotations.NullMarked;
