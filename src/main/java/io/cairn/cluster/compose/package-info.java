/**
 * The reader of Compose projects: their files, images and ports. It follows compose-go 2, the
 * loader of Compose 2.26, and leaves the keys that Cairn does not need to Compose on the node.
 */
@NullMarked
package io.cairn.cluster.compose;

import org.jspecify.annotations.NullMarked;
