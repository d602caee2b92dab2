/** The explanation of one layer, and the effects of failures. */
@NullMarked
package io.cairn.view.explain;

import org.jspecify.annotations.NullMarked;
