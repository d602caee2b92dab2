/**
 * System containers (LXC 5.0.2 of Debian 12, LXC 6.0 of Debian 13) on a file system layer.
 *
 * <p>A container is stored entirely on its file system, so that both move together:
 *
 * <pre>
 * MOUNT/lxc/NAME/config            written by Cairn, from the cluster file
 * MOUNT/lxc/NAME/rootfs            a Btrfs subvolume; on ext4 and XFS a directory
 * MOUNT/lxc/NAME/made-from         the image it was created from
 * MOUNT/.cairn/snapshots/LAYER/    snapshots, read-only subvolumes
 * /var/lib/lxc/NAME                on every node: a link to MOUNT/lxc/NAME, so that lxc-ls, lxc-attach
 *                                  and the rest work without options
 * cairn-lxc-NAME.service           on every node: starts and stops it
 * </pre>
 *
 * <p>A root file system is unpacked under another name and renamed when it is complete, so one with
 * the final name is always complete. Anything below MOUNT is changed only after findmnt(8) has
 * shown, in the same script, that MOUNT is mounted from the layer's device.
 *
 * <p>Unprivileged containers use the same UID range on all nodes, because the UIDs are stored with
 * the files on the replicated volume; the range is allocated to root in subuid(5) and subgid(5).
 *
 * <p>Configuration: lxc.container.conf(5). An unknown key makes LXC reject the whole file, so each
 * candidate is read by the node's own LXC before it is moved into place.
 *
 * <p>Packages and files are read and written only from inside the running container: see {@code
 * ContainerShell}.
 *
 * <p>Refused: a container over anything but a file system, a change of the UID range of an existing
 * container, snapshots where the file system has none (ext4, XFS), snapshots that would leave out a
 * nested subvolume.
 */
@NullMarked
package io.cairn.engine.lxc;

import org.jspecify.annotations.NullMarked;
