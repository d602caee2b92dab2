/**
 * The node itself: packages, host names, time, and whether Cairn can manage it at all.
 *
 * <p>Tested with Debian 12 and 13: apt 2.6 and 3.0, dpkg, chrony 4.3 and 4.6, systemd 252 and 257.
 * Man pages: apt-get(8), hosts(5), chrony.conf(5), chronyc(1), modinfo(8), deb-systemd-helper(1p).
 *
 * <p>The engine refuses (findings {@code NODE-01} to {@code NODE-19}, of which some only warn)
 * nodes that are unreachable, give Cairn no root privileges, run an unsupported system, have a
 * different host name than the cluster file, or lack a kernel module or free disk space. It sets a
 * wrong clock, through chrony if chrony knows the time. It never removes a package, with one
 * exception: chrony replaces systemd-timesyncd if that does not synchronize the clock.
 */
@NullMarked
package io.cairn.engine.node;

import org.jspecify.annotations.NullMarked;
