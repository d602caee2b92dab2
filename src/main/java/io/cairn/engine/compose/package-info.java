/**
 * Applications from Compose files. Each has a Docker daemon of its own, whose images and volumes
 * are on the application's file system (decision 0037).
 */
@NullMarked
package io.cairn.engine.compose;

import org.jspecify.annotations.NullMarked;
