/**
 * The shutdown on a low battery, by Network UPS Tools 2.8: upsmon(8), upsd(8), ups.conf(5).
 *
 * <p>One UPS powers all nodes. A configuration of NUT that Cairn did not write is never replaced.
 */
@NullMarked
package io.cairn.engine.ups;

import org.jspecify.annotations.NullMarked;
