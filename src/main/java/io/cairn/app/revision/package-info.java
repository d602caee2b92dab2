/** The records that the nodes keep of applied cluster files, and of commands (decision 0041). */
@NullMarked
package io.cairn.app.revision;

import org.jspecify.annotations.NullMarked;
