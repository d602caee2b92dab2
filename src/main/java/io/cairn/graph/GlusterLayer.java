package io.cairn.graph;

/** A GlusterFS layer: the volume, or its mount. */
public sealed interface GlusterLayer extends TopLayer permits GlusterVolume, GlusterMount {}
