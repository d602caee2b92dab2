/** The plan: an immutable, ordered list of steps from the observed to the declared state. */
@NullMarked
package io.cairn.plan;

import org.jspecify.annotations.NullMarked;
