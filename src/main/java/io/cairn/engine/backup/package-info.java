/**
 * Backups of file systems and volumes to a repository of restic(1) (0.14 of Debian 12, 0.18 of
 * Debian 13).
 *
 * <pre>
 * /var/lib/cairn/backup/   on every node that has a layer to back up:
 *   settings               repository, schedule and retention; read by backup.sh
 *   password               of the repository, the same on all nodes
 *   key, key.pub           the node's SSH key for the backup server, whose key is in known_hosts
 *   pinned_hosts           in place of known_hosts, if the file has host-key
 *   bucket, login          the access key of an S3 bucket; USER:PASSWORD of a REST server
 *   LAYER.last             the start of the last backup, in seconds since 1970
 *   LAYER.error            why the last attempt failed
 *   LAYER.ahead            the time of a backup from the future, if there is one
 *   LAYER.source           when the last complete one was begun, and "snapshot" or "live: WHY"
 *   LAYER.inventory        its Btrfs subvolumes, and the number and size of its files; is backed up too
 *   LAYER.unpruned         since when pruning has failed, and why
 *   made                   a repository was created or found: it is never created again
 * cairn-backup-LAYER.timer runs on the layer's active node
 * </pre>
 */
@NullMarked
package io.cairn.engine.backup;

import org.jspecify.annotations.NullMarked;
