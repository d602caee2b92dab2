/**
 * Floating IPs: each is on the node where its backing layer is active, and on no other.
 *
 * <p>A unit adds the address with ip-address(8) after a duplicate address check with arping(8), and
 * announces it by gratuitous ARP. For IPv6 the kernel does both (RFC 4862, section 5.4; {@code
 * ndisc_notify} of ip-sysctl).
 */
@NullMarked
package io.cairn.engine.address;

import org.jspecify.annotations.NullMarked;
