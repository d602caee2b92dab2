/** The proposal of a first cluster file, for plain servers or for a hand-built cluster. */
@NullMarked
package io.cairn.proposal;

import org.jspecify.annotations.NullMarked;
