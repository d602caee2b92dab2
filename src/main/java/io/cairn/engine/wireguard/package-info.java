/**
 * Networks with {@code wireguard}: a VXLAN over a WireGuard mesh (decision 0039; wg(8), ip-link(8),
 * ip-netns(8), bridge(8)). Private keys never leave their node. The engine refuses to touch an
 * interface that it did not create, and to change a node's address.
 */
@NullMarked
package io.cairn.engine.wireguard;

import org.jspecify.annotations.NullMarked;
