package io.cairn.graph;

/** An LVM layer. */
public sealed interface LvmLayer extends Layer permits VolumeGroup, InVolumeGroup {}
