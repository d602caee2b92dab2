/** The steps of a plan: commands, managed files, guards and their order. */
@NullMarked
package io.cairn.contract.step;

import org.jspecify.annotations.NullMarked;
