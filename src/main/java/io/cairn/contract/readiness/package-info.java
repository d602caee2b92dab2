/** The {@code ready} check of services, containers and VMs, shared by their engines. */
@NullMarked
package io.cairn.contract.readiness;

import org.jspecify.annotations.NullMarked;
