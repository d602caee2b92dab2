/**
 * Services from the distribution's packages that run where their data is active, such as a database
 * or a web server.
 *
 * <p>The unit stays the package's own. A drop-in (systemd.unit(5)) orders it into the stack, and it
 * is disabled at boot. Packages are installed without being started, by policy-rc.d (Debian Policy,
 * 9.3.3.1): on the active node their initial data is written to the file system, on the other nodes
 * to memory, where it is discarded. Upgrades work the same way.
 */
@NullMarked
package io.cairn.engine.service;

import org.jspecify.annotations.NullMarked;
