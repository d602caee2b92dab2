package io.cairn.graph;

/** An LVM volume that provides a block device. */
public sealed interface Volume extends InVolumeGroup permits LogicalVolume, ThinVolume {}
