/**
 * Automatic failover: Pacemaker with Corosync chooses the active node of each resource, if the file
 * says {@code failover: automatic} (Pacemaker 2.1.5 and 3.0, Corosync 3.1).
 *
 * <p>Pacemaker has one resource for each DRBD resource: {@code cairn-r0} stands for all layers
 * above {@code r0}, which systemd starts and stops in its order as without Pacemaker (decision
 * 0029).
 *
 * <pre>
 * /etc/corosync/corosync.conf, authkey            the members, and their shared key
 * /usr/lib/ocf/resource.d/cairn/stack             starts, stops and monitors one resource's stack
 * /usr/sbin/fence_cairn                           decides when a node is fenced
 * /usr/local/lib/cairn/fence-peer.sh              run by DRBD when the replicas lose each other
 * /usr/local/lib/cairn/pacemaker.sh               sets maintenance mode during changes
 * /var/lib/cairn/pacemaker/decides                exists while Pacemaker manages the resources
 * /var/lib/cairn/pacemaker/behind/RESOURCE        the peer whose replica this node has banned
 * /var/lib/cairn/pacemaker/board-NODE             the password of that node's BMC, 0600
 * </pre>
 */
@NullMarked
package io.cairn.engine.pacemaker;

import org.jspecify.annotations.NullMarked;
