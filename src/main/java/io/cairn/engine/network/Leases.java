package io.cairn.engine.network;

import io.cairn.contract.fact.NodeFacts;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Cluster;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.node.Node;
import java.util.List;
import java.util.stream.Stream;

/**
 * The warning about leased addresses in a proposed cluster file. Later commands do not repeat it: a
 * node cannot see whether its lease is reserved.
 */
public final class Leases {
  private Leases() {}

  public static List<Finding> check(Cluster cluster, NodeFacts facts) {
    Node node = cluster.node(new NodeName(facts.system().hostName()));
    return Stream.concat(node.address().stream(), node.ssh().address().stream())
        .distinct()
        .filter(FactsReader.leased(facts)::contains)
        .map(
            address ->
                Finding.warning(Code.NET_LEASED_ADDRESS)
                    .at(Location.of(node.name()))
                    .saw(
                        address.shortText() + " is leased, as by DHCP",
                        "an address that never changes")
                    .because(
                        "The cluster file names this address. With another lease, or without one after a power cut, the nodes cannot reach each other there.",
                        "Before 'cairn apply', give the server a static address, or at least reserve this one in the DHCP server."))
        .toList();
  }
}
