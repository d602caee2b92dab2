package io.cairn.graph;

import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;
import java.util.Optional;

/**
 * A floating IP as the nodes of one site hold it.
 *
 * @param network empty for a single address that is routed to the node
 * @param address with the prefix length of its network
 */
public record SiteAddress(Optional<NetworkName> network, Subnet address) {}
