package io.cairn.proposal;

import io.cairn.graph.name.LayerName;
import io.cairn.graph.net.IpAddress;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCib;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.proposal.foreign.GuestDisk;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cluster file that describes running servers. */
public final class AdoptionProposal {
  private final ForeignCluster cluster;
  private final DrbdConf drbd;
  private final FileDraft draft = new FileDraft();

  private AdoptionProposal(ForeignCluster cluster) {
    this.cluster = cluster;
    this.drbd = cluster.drbd();
  }

  public static ProposedFile of(ForeignCluster cluster, Optional<String> name) {
    return new AdoptionProposal(cluster).file(name);
  }

  private ProposedFile file(Optional<String> name) {
    List<String> nodes = cluster.servers().stream().map(server -> server.name().text()).toList();
    List<DrbdConf.Resource> resources = describable(nodes);
    StorageLayers storage = new StorageLayers(draft, cluster);
    storage.addBelow(resources);
    SurveyedSurroundings surroundings = new SurveyedSurroundings(draft, cluster, storage);
    StackLayers stacks = new StackLayers(draft, drbd, nodes, surroundings);
    List<DrbdConf.Resource> unmanaged = new ArrayList<>(resources);
    for (ResourceGroup group : cluster.managed()) {
      List<DrbdConf.Resource> own =
          unmanaged.stream().filter(it -> group.manages(it.name())).toList();
      unmanaged.removeAll(own);
      stacks.add(asRunning(group, own), own);
    }
    unmanaged.forEach(
        resource -> stacks.add(asRunning(byHand(resource), List.of(resource)), List.of(resource)));
    FenceDevices fencing =
        new FenceDevices(cluster.cib().map(ForeignCib::primitives).orElse(List.of()));
    cluster.servers().forEach(server -> addNode(server, surroundings, fencing));
    fencing.others(nodes).forEach(draft::leave);
    leaveRest();
    return draft.file(
        "cairn adopt",
        name.orElseGet(() -> FileDraft.clusterName(nodes)),
        failover(fencing, nodes)
            + "\n# `cairn apply` takes over the running cluster, and `cairn release` gives it back.\nadopt: true\n");
  }

  private List<DrbdConf.Resource> describable(List<String> nodes) {
    List<DrbdConf.Resource> resources = new ArrayList<>();
    for (DrbdConf.Resource resource : drbd.resources().values()) {
      if (drbd.nodes(resource).isEmpty() || !nodes.containsAll(drbd.nodes(resource))) {
        draft.leave("DRBD resource " + resource.name() + " (not all its nodes were surveyed)");
      } else if (draft.claim(resource.name())) {
        resources.add(resource);
      } else {
        draft.leave(
            "DRBD resource " + resource.name() + " (a layer name is " + LayerName.RULE + ")");
      }
    }
    return resources;
  }

  /** A resource without a cluster manager, with the file systems on it. */
  private ResourceGroup byHand(DrbdConf.Resource resource) {
    return new ResourceGroup(
        Optional.empty(),
        cluster.mounts().stream()
            .filter(
                mount -> cluster.resourceBelow(mount.device()).filter(resource::equals).isPresent())
            .<ManagedResource>map(mount -> mount)
            .toList(),
        resource.name() + " is promoted by hand");
  }

  /** The group with its running containers; without a preferred node it stays where it is. */
  private ResourceGroup asRunning(ResourceGroup group, List<DrbdConf.Resource> resources) {
    Optional<String> primary =
        resources.stream()
            .flatMap(it -> cluster.primary(it).stream())
            .map(server -> server.name().text())
            .findFirst();
    Stream<ManagedResource.SystemService> containers =
        resources.stream()
            .flatMap(resource -> cluster.guestsOn(resource).stream())
            .filter(GuestDisk::isRunning)
            .flatMap(disk -> disk.service().stream());
    List<String> managed =
        group.all(ManagedResource.SystemService.class).stream()
            .map(ManagedResource.SystemService::name)
            .toList();
    return new ResourceGroup(
        group.node().or(() -> primary),
        Stream.concat(
                group.resources().stream(),
                containers.filter(it -> !managed.contains(it.name())).distinct())
            .toList(),
        group.source());
  }

  private void addNode(
      ForeignServer server, SurveyedSurroundings surroundings, FenceDevices fencing) {
    String node = server.name().text();
    Optional<IpAddress> address = StackLayers.address(drbd, node);
    address.ifPresent(it -> surroundings.network("replication", it));
    draft.node(
        node,
        "ssh: " + YamlScalars.text(server.ssh().toString()),
        address.map(it -> "address: " + YamlScalars.text(it.toString())).orElse(""),
        fencing.of(node).map("fence: "::concat).orElse(""));
    for (DrbdConf.Resource resource : drbd.resources().values()) {
      Optional.ofNullable(resource.replicas().get(node))
          .filter(replica -> !IpAddress.parse(replica.address()).equals(address))
          .ifPresent(
              replica ->
                  draft.leave(
                      "DRBD resource %s: the address %s of %s (a node has one replication address)"
                          .formatted(resource.name(), replica.address(), node)));
    }
  }

  private void leaveRest() {
    if (cluster.cib().isEmpty()) {
      cluster.heartbeat().ifPresent(files -> HeartbeatProposal.leaveDirectives(files, draft));
    }
    for (DrbdConf.Resource resource : drbd.resources().values()) {
      List<GuestDisk> guests = cluster.guestsOn(resource);
      List<String> declared =
          guests.stream()
              .filter(disk -> disk.isRunning() && disk.service().isPresent())
              .map(GuestDisk::title)
              .toList();
      guests.stream()
          .map(GuestDisk::title)
          .filter(title -> !declared.contains(title))
          .forEach(title -> draft.leave(title + ", on DRBD resource " + resource.name()));
    }
    for (ForeignServer server : cluster.servers()) {
      if (server.corosync().contains("device {")) {
        draft.leave("the quorum device in corosync.conf (declare its server as witness:)");
      }
    }
  }

  private String failover(FenceDevices fencing, List<String> nodes) {
    if (cluster.managed().isEmpty()) {
      return "failover: manual\n";
    }
    return cluster.cib().filter(ForeignCib::isFencingEnabled).isPresent()
            && nodes.stream().allMatch(node -> fencing.of(node).isPresent())
        ? "failover: automatic\n"
        : """
        # The cluster fails over automatically. Cairn does that only with fencing: declare each node's BMC (fence:),
        # or watchdogs and a witness, and write: automatic
        failover: manual
        """;
  }
}
