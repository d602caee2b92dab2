/** The configuration of a cluster that Cairn did not build. Its parsers never throw. */
@NullMarked
package io.cairn.proposal.foreign;

import org.jspecify.annotations.NullMarked;
