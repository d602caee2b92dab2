/** Access to the nodes over OpenSSH, and to local processes. All side effects enter here. */
@NullMarked
package io.cairn.host;

import org.jspecify.annotations.NullMarked;
