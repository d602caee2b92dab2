package io.cairn.proposal.foreign;

import io.cairn.contract.fact.BlockDevices;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.engine.lvm.state.Lv;
import io.cairn.engine.lvm.state.Pv;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The surveyed servers of a cluster that Cairn did not build, in the order of the command line. */
public record ForeignCluster(List<ForeignServer> servers) {
  public ForeignCluster {
    servers = List.copyOf(servers);
  }

  /** All DRBD resources, each as the first server that has it defines it. */
  public DrbdConf drbd() {
    Map<String, DrbdConf.Resource> resources = new LinkedHashMap<>();
    servers.forEach(server -> server.drbd().resources().forEach(resources::putIfAbsent));
    return new DrbdConf(resources);
  }

  /** The CIB of a running Pacemaker; otherwise a stored one. */
  public Optional<ForeignCib> cib() {
    return servers.stream()
        .sorted(Comparator.comparing(server -> !server.runsPacemaker()))
        .flatMap(server -> server.cib().stream())
        .findFirst();
  }

  public Optional<HeartbeatFiles> heartbeat() {
    return servers.stream().flatMap(server -> server.heartbeat().stream()).findFirst();
  }

  /** The resources that Pacemaker or Heartbeat manages. */
  public List<ResourceGroup> managed() {
    return cib()
        .map(ForeignCib::groups)
        .or(() -> heartbeat().map(HeartbeatFiles::groups))
        .orElse(List.of());
  }

  public boolean isManaged(DrbdConf.Resource resource) {
    return managed().stream().anyMatch(group -> group.manages(resource.name()));
  }

  /** The surveyed servers that hold a replica of the resource. */
  public List<ForeignServer> serversOf(DrbdConf.Resource resource) {
    List<String> nodes = drbd().nodes(resource);
    return servers.stream().filter(server -> nodes.contains(server.name().text())).toList();
  }

  public Optional<ForeignServer> primary(DrbdConf.Resource resource) {
    return serversOf(resource).stream()
        .filter(server -> server.state(resource).filter(ProcDrbd.Minor::isPrimary).isPresent())
        .findFirst();
  }

  /**
   * The DRBD resource that holds a device, directly or through a volume group. Only the primary
   * sees such a volume, so all servers are asked.
   */
  public Optional<DrbdConf.Resource> resourceBelow(String device) {
    return drbd()
        .owner(device)
        .or(
            () ->
                servers.stream()
                    .flatMap(server -> resourceBelow(server.facts().blocks(), device).stream())
                    .findFirst());
  }

  private Optional<DrbdConf.Resource> resourceBelow(BlockDevices blocks, String path) {
    return blocks
        .behind(linkOf(path))
        .flatMap(
            device ->
                drbd()
                    .owner(device.path())
                    .or(
                        () ->
                            device.parents().stream()
                                .flatMap(parent -> resourceBelow(blocks, parent).stream())
                                .findFirst()));
  }

  /** The DRBD resource that holds a physical volume of that volume group. */
  public Optional<DrbdConf.Resource> resourceBelowGroup(String group) {
    return physicalVolumes()
        .filter(pv -> pv.group().equals(Optional.of(group)))
        .flatMap(pv -> resourceBelow(pv.path()).stream())
        .findFirst();
  }

  /** The physical volumes of all servers. */
  public Stream<Pv> physicalVolumes() {
    return servers.stream()
        .flatMap(server -> server.lvm().physicalVolumes().found().stream())
        .flatMap(List::stream);
  }

  /** The udev link for a tag of fstab(5), such as {@code UUID=...}; any other path as it is. */
  public static String linkOf(String device) {
    return device
        .replaceFirst("^UUID=\"?([^\"]*)\"?$", "/dev/disk/by-uuid/$1")
        .replaceFirst("^LABEL=\"?([^\"]*)\"?$", "/dev/disk/by-label/$1");
  }

  /** The DRBD resource that holds a device or a file. */
  public Optional<DrbdConf.Resource> resourceHolding(String path) {
    return resourceBelow(path)
        .or(
            () ->
                mounts().stream()
                    .filter(mount -> (path + "/").startsWith(mount.directory() + "/"))
                    .flatMap(mount -> resourceBelow(mount.device()).stream())
                    .findFirst());
  }

  /** The guests' disks on that resource, as each server has them. */
  public List<GuestDisk> guestsOn(DrbdConf.Resource resource) {
    return servers.stream()
        .flatMap(server -> server.guestDisks().stream())
        .filter(disk -> resourceHolding(disk.path()).filter(resource::equals).isPresent())
        .toList();
  }

  /** Whether a local volume group also has volumes that are not for DRBD, as the system's has. */
  public boolean hasOtherUses(String group) {
    return resourceBelowGroup(group).isEmpty()
        && servers.stream()
            .anyMatch(
                server ->
                    server.volumes(group).stream()
                        .filter(volume -> !volume.type().equals("thin-pool"))
                        .anyMatch(volume -> !isBackingDisk(server, volume)));
  }

  private boolean isBackingDisk(ForeignServer server, Lv volume) {
    BlockDevices blocks = server.facts().blocks();
    Optional<BlockDevices.Device> device =
        blocks.behind("/dev/" + volume.group() + "/" + volume.name());
    return device.isPresent()
        && drbd().resources().values().stream()
            .flatMap(resource -> Stream.ofNullable(resource.replicas().get(server.name().text())))
            .flatMap(DrbdConf.Replica::devices)
            .anyMatch(path -> blocks.behind(path).equals(device));
  }

  /** The file systems on DRBD that any fstab lists or any server has mounted, by mount point. */
  public List<ManagedResource.Mount> mounts() {
    Map<String, ManagedResource.Mount> mounts = new LinkedHashMap<>();
    Stream.concat(
            servers.stream().flatMap(ForeignCluster::listed),
            servers.stream().flatMap(ForeignCluster::mounted))
        .filter(mount -> resourceBelow(mount.device()).isPresent())
        .forEach(mount -> mounts.putIfAbsent(mount.directory(), mount));
    return List.copyOf(mounts.values());
  }

  private static Stream<ManagedResource.Mount> listed(ForeignServer server) {
    return server.fstab().stream()
        .map(
            entry ->
                new ManagedResource.Mount(
                    linkOf(entry.device()),
                    entry.directory(),
                    entry.format(),
                    entry.options(),
                    "fstab: " + entry.directory()));
  }

  private static Stream<ManagedResource.Mount> mounted(ForeignServer server) {
    return server.facts().mounts().all().stream()
        .map(
            mount ->
                new ManagedResource.Mount(
                    mount.source(), mount.target(), mount.type(), "", "mount: " + mount.target()));
  }
}
