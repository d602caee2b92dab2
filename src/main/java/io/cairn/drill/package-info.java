/**
 * Failure drills: the kinds of failure, their expected outcomes, and their results.
 *
 * <p>One transient unit on the node starts a failure and also ends it, so no link stays cut and no
 * disk stays detached, even if Cairn dies meanwhile.
 */
@NullMarked
package io.cairn.drill;

import org.jspecify.annotations.NullMarked;
