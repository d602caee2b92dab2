/** Probes, and the facts about a node that all engines share. */
@NullMarked
package io.cairn.contract.fact;

import org.jspecify.annotations.NullMarked;
