package io.cairn.engine.pacemaker;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.Drbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.storage.DrbdOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rules that warn in advance of outages that the declared cluster would not survive. */
record DesignRules(Members members) {
  List<Finding> all() {
    List<Finding> findings = new ArrayList<>();
    members.resources().forEach(resource -> asynchronous(resource).ifPresent(findings::add));
    // the advice does not apply to instances, whose SSH addresses Cairn chooses
    if (members.links() < 2 && members.cluster().provider().isEmpty()) {
      findings.add(oneLink());
    }
    return findings;
  }

  private Optional<Finding> asynchronous(Drbd resource) {
    List<NodeName> nodes = members.cluster().nodesOf(resource);
    DrbdOptions.Protocol protocol =
        resource.options().protocol().between(nodes.getFirst(), nodes.getLast());
    return protocol == DrbdOptions.Protocol.C
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.HA_ASYNCHRONOUS)
                .at(Location.of(resource.name()))
                .saw("protocol " + protocol, "protocol C")
                .because(
                    "A write is acknowledged before it is on the peer's disk (drbd.conf-8.4(5)), and the peer takes over without confirmation.",
                    "Write 'protocol: C', or 'failover: manual'."));
  }

  private Finding oneLink() {
    return Finding.note(Code.HA_ONE_LINK)
        .at(Location.of(members.cluster().name().text()))
        .saw("one address for each node", "")
        .because(
            "When that network fails, a node is fenced.",
            "Give each node an 'address' in one declared network, and write an IP address of"
                + " another one in its 'ssh'.");
  }
}
