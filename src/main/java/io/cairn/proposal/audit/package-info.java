/**
 * The health check of a cluster that Cairn did not build. Each fix is given in that cluster's own
 * tools.
 */
@NullMarked
package io.cairn.proposal.audit;

import org.jspecify.annotations.NullMarked;
