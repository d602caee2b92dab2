/** The conversion of a single server's mounted file system into a DRBD resource, and back. */
@NullMarked
package io.cairn.protect;

import org.jspecify.annotations.NullMarked;
