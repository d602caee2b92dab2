/**
 * Alerts from the nodes: a watcher on each node that has layers, which reports failures and
 * recoveries by webhook (wget(1)) and mail (sendmail), and keeps a history.
 *
 * <p>The watcher only observes. No DRBD handler, resource agent or unit of a layer calls it or
 * depends on it, so it cannot delay a failover. It reads the state of the DRBD 8.4 module only.
 */
@NullMarked
package io.cairn.engine.notify;

import org.jspecify.annotations.NullMarked;
