package io.cairn.proposal;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.contract.fact.Mounts;
import io.cairn.engine.network.NicAddress;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** The surroundings as a survey found them. */
record SurveyedSurroundings(FileDraft draft, ForeignCluster cluster, StorageLayers storage)
    implements Surroundings {
  @Override
  public String backing(String node, String disk) {
    return storage.backing(new NodeName(node), disk);
  }

  @Override
  public void addVolumeGroups(List<String> resources, ResourceGroup group) {
    resources.forEach(storage::addAbove);
    group.all(ManagedResource.ActiveVolumeGroup.class).stream()
        .filter(vg -> cluster.resourceBelowGroup(vg.name()).isEmpty())
        .forEach(
            vg -> draft.leave(vg.source() + " (no node has this volume group active on DRBD)"));
  }

  @Override
  public Optional<String> volume(String device, List<String> resources) {
    return cluster
        .resourceBelow(device)
        .filter(resource -> resources.contains(resource.name()))
        .flatMap(_ -> storage.layerAt(device));
  }

  @Override
  public Optional<String> resource(String device) {
    return cluster
        .drbd()
        .owner(device)
        .or(
            () ->
                devices(device)
                    .flatMap(found -> cluster.drbd().owner(found.path()).stream())
                    .findFirst())
        .map(DrbdConf.Resource::name);
  }

  @Override
  public String format(ManagedResource.Mount mount) {
    return cluster.servers().stream()
        .flatMap(server -> server.facts().mounts().at(mount.directory()).stream())
        .map(Mounts.Mount::type)
        .findFirst()
        .orElse("of unknown type");
  }

  private Stream<BlockDevices.Device> devices(String path) {
    return cluster.servers().stream()
        .flatMap(server -> server.facts().blocks().behind(ForeignCluster.linkOf(path)).stream());
  }

  @Override
  public Optional<NetworkLines.Named> network(IpAddress address, ManagedResource.FloatingIp ip) {
    return network("lan", address);
  }

  /** Adds the network in which the servers have an address beside that one. */
  Optional<NetworkLines.Named> network(String wish, IpAddress address) {
    SequencedMap<NodeName, NicAddress> nics = new LinkedHashMap<>();
    for (ForeignServer server : cluster.servers()) {
      // the floating IP itself may have a host prefix
      NicAddress.of(server.facts()).stream()
          .filter(nic -> nic.address().contains(address))
          .min(Comparator.comparing(nic -> nic.address().prefix()))
          .ifPresent(nic -> nics.put(server.name(), nic));
    }
    SequencedMap<NodeName, List<String>> names = new LinkedHashMap<>();
    nics.forEach((node, nic) -> names.put(node, List.of(YamlScalars.text(nic.name()))));
    return nics.values().stream()
        .findFirst()
        .map(
            nic -> draft.networks.add(wish, nic.address(), new PerNodeValue(names).toString(), ""));
  }
}
