package io.cairn.graph;

import io.cairn.graph.name.NetworkName;
import io.cairn.graph.net.Subnet;

/**
 * A floating IP as the nodes of one site hold it.
 *
 * @param address with the prefix length of its network
 */
public record SiteAddress(NetworkName network, Subnet address) {}
