/**
 * Scheduled jobs that run where their layers are active, as systemd timers (systemd.timer(5),
 * version 252 and later).
 *
 * <p>The units below start and stop a timer. It is neither in a resource's target nor a member of a
 * service, so the resource agent never sees it or its job.
 */
@NullMarked
package io.cairn.engine.timer;

import org.jspecify.annotations.NullMarked;
