/**
 * GPT partitions on disks.
 *
 * <p>A partition has its layer's name as its GPT name, and is found under {@code
 * /dev/disk/by-partlabel}. It starts at a multiple of 1 MiB and has the declared size, or the rest
 * of the disk. A disk gets a partition table only if it is provably blank, and further partitions
 * only if every partition on it is declared: Cairn manages a whole disk, unless the file declares
 * one of its partitions as existing. On such a shared disk Cairn's partitions follow the last one,
 * and have a partition type of their own.
 *
 * <p>sfdisk(8) of util-linux (2.38 in Debian 12, 2.41 in 13) writes the table. It reads a script on
 * standard input, writes once at the end, and locks the device against udev meanwhile. parted(8)
 * writes after every command, and sgdisk(8) needs another package and counts in sectors only.
 *
 * <p>A partition grows online into adjacent free space ({@link
 * io.cairn.engine.disk.PartitionGrowth}).
 *
 * <p>Refused: a disk that holds anything else, is in use or is too small; the same name on two
 * disks; shrinking; growth without adjacent free space; disks of different sizes below a replicated
 * layer, unless a size is declared.
 */
@NullMarked
package io.cairn.engine.disk;

import org.jspecify.annotations.NullMarked;
