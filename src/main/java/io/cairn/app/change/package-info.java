/**
 * The changes that {@code cairn serve --allow-changes} runs in the background, through the use
 * cases of the commands (decision 0035).
 */
@NullMarked
package io.cairn.app.change;

import org.jspecify.annotations.NullMarked;
