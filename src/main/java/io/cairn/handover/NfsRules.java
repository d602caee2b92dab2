package io.cairn.handover;

import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.export.DeclaredNfs;
import io.cairn.graph.Cluster;
import io.cairn.graph.Export;
import io.cairn.graph.Share;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.ForeignCib;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.NfsAgents;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.List;
import java.util.stream.Stream;

/**
 * The checks that the clients of a foreign NFS server find the same exports after the hand-over.
 */
record NfsRules(Cluster cluster, DeclaredNfs declared, ForeignCib cib) {

  Stream<Finding> findings() {
    return cib.groups().stream()
        .filter(
            group ->
                !group.all(ManagedResource.NfsExport.class).isEmpty()
                    || !group.all(ManagedResource.NfsDaemon.class).isEmpty())
        .flatMap(this::findings);
  }

  private Stream<Finding> findings(ResourceGroup group) {
    List<ManagedResource.FloatingIp> addresses = group.all(ManagedResource.FloatingIp.class);
    if (addresses.size() != 1 || !hasOnlyServer(group)) {
      return Stream.of(
          HandOverRules.refusal(
              Location.of(group.source()),
              "NFS resources that do not move with one floating IP and one nfsserver agent",
              "Run the server by ocf:heartbeat:nfsserver, without a clone, in one group with its exports and its floating IP."));
    }
    return group.all(ManagedResource.NfsExport.class).stream()
        .filter(
            agent ->
                declared.exports().stream()
                    .filter(agent::isDescribedBy)
                    .anyMatch(layer -> !isAlike(agent, addresses.getFirst(), layer)))
        .map(
            agent ->
                HandOverRules.refusal(
                    Location.of(agent.source()),
                    "an export with another directory, client, option or floating IP than its layer",
                    "Declare the export as 'cairn adopt' writes it. Change it after the hand-over."));
  }

  private boolean hasOnlyServer(ResourceGroup group) {
    List<CibPrimitive> servers = cib.primitives().stream().filter(NfsHandOver::isServer).toList();
    return servers.size() == 1
        && group.resources().contains(servers.getFirst().resource())
        && cib.configuration().all("clone").stream()
            .flatMap(clone -> clone.all("primitive").stream())
            .noneMatch(member -> member.attribute("id").equals(servers.getFirst().id()));
  }

  private boolean isAlike(
      ManagedResource.NfsExport agent, ManagedResource.FloatingIp address, Export layer) {
    return layer.share() instanceof Share.Nfs share
        && declared.directory(layer).equals(agent.directory())
        && share.clients().containsAll(agent.clients())
        && NfsAgents.effective(share.options()).equals(agent.options())
        && address.isDescribedBy(cluster.addressOf(layer));
  }
}
