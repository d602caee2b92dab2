/**
 * Arrays of the Linux md driver: raid1, raid10, raid5, raid6.
 *
 * <p>Every member's superblock has the node's and the layer's name, as in {@code node1:hdd}, and
 * the array is found under {@code /dev/disk/by-id/md-name-node1:hdd}. udev assembles it at boot
 * from the superblocks alone (mdadm(8), Incremental mode; 64-md-raid-assembly.rules). A line in
 * mdadm.conf names it below /dev/md, and exempts it from an {@code AUTO} line that forbids other
 * arrays. The link by name does not depend on the initramfs, and a rebuild is a risk of its own: so
 * only the LVM engine rebuilds it, for an array that joins the system's volume group. An array that
 * lost a member while the node was off starts half a minute after boot ({@link
 * io.cairn.engine.raid.DegradedStart}).
 *
 * <p>Written for mdadm 4.2 (Debian 12) and 4.4 (Debian 13); sources: mdadm(8), md(4),
 * mdadm.conf(5), and the kernel's Documentation/admin-guide/md.rst for sysfs.
 *
 * <p>The metadata format is 1.2, at the start of each member, so that the array's file system
 * cannot be mistaken for a member's. Every array has a write-intent bitmap, so that a crash costs
 * seconds instead of hours. A new array resyncs in the background; nothing is assumed clean.
 *
 * <p>Refused: members that hold data or belong to another array; an array of that name with other
 * devices; a change of level, fewer members, or more members for a raid10 (a raid1 gets further
 * mirrors, raid5 and raid6 are reshaped); a member with larger sectors than the array; a plan that
 * starts an array with fewer members than it had. Undeclared arrays are shown and never changed.
 */
@NullMarked
package io.cairn.engine.raid;

import org.jspecify.annotations.NullMarked;
