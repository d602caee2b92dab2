package io.cairn.drill;

import io.cairn.contract.step.Step;
import io.cairn.contract.systemd.Units;
import io.cairn.graph.Application;
import io.cairn.graph.Cluster;
import io.cairn.graph.Drbd;
import io.cairn.graph.ExistingLayer;
import io.cairn.graph.FileSystem;
import io.cairn.graph.Guest;
import io.cairn.graph.Layer;
import io.cairn.graph.Luks;
import io.cairn.graph.LvmLayer;
import io.cairn.graph.Partition;
import io.cairn.graph.Raid;
import io.cairn.graph.TopLayer;
import io.cairn.graph.Vip;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.net.IpAddress;
import io.cairn.graph.node.Fence;
import io.cairn.graph.node.Tunnel;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One failure on one node.
 *
 * @param resources the resources that are active there at the start
 */
public record Drill(Cluster cluster, Failure failure, NodeName node, List<Drbd> resources) {
  private static final String UNDISTURBED =
      "nothing moves: the nodes stay connected by the replication link";

  public Drill {
    resources = List.copyOf(resources);
  }

  /** The node on which the resources must be active in the end. */
  public enum End {
    SAME_NODE,
    OTHER_NODE,
    ANY_NODE
  }

  /** The reason why the drill cannot run on this cluster. */
  public Optional<String> impossible() {
    if (others().isEmpty()) {
      return Optional.of("nothing active on " + node + " has a replica on another node");
    }
    return switch (failure) {
      case POWER, LINK, LINKS, DISK -> Optional.empty();
      case LAN ->
          lan().isEmpty()
              ? Optional.of("the file has no address of the other nodes but that for replication")
              : Optional.empty();
      case SECOND ->
          isShared()
              ? Optional.of("with two primaries, one node is fenced as soon as the link is cut")
              : withoutBmc();
      case HANG -> withoutBmc();
      case BMC ->
          withoutBmc()
              .or(() -> unless(!fenceAddresses(node).isEmpty(), node + " has no BMC"))
              .or(() -> cannotBeCutOff(node));
      case STANDBY -> withoutStandby().or(() -> cannotBeCutOff(successors().getFirst()));
      case ISOLATE, WITNESS ->
          withoutStandby()
              .or(
                  () ->
                      unless(
                          witnessAddress().isPresent(),
                          "the file has no witness with an IP address"));
      case REBOOT, COROSYNC -> withoutStandby();
      case ADDRESS -> withoutStandby().or(this::withoutFloatingIp);
      case NIC ->
          withoutStandby()
              .or(this::withoutFloatingIp)
              .or(
                  () ->
                      unless(
                          floatingIps().stream()
                              .anyMatch(ip -> ip.sites().networkOn(node).isPresent()),
                          "its floating IP is on no NIC"))
              .or(() -> unless(!lan().isEmpty(), "replication uses the same NIC: that is 'links'"));
      case FREEZE, BROKEN ->
          withoutStandby().or(() -> unless(!monitored().isEmpty(), "no service there has 'ready'"));
      case FULL ->
          withoutStandby().or(() -> unless(!fileSystems().isEmpty(), "it has no file system"));
      case SERVICE ->
          services().isEmpty()
              ? Optional.of("no service, container or VM uses the data on " + node)
              : Optional.empty();
    };
  }

  private Optional<String> withoutBmc() {
    return isAutomatic()
        ? Optional.empty()
        : Optional.of(
            (cluster.failover() == Failover.MANUAL
                    ? "with 'failover: manual'"
                    : "for a third replica")
                + " an operator would have to restart "
                + node);
  }

  private Optional<String> withoutStandby() {
    return unless(isAutomatic(), "it tests automatic failover")
        .or(() -> unless(!isShared(), "both nodes are active"));
  }

  private Optional<String> withoutFloatingIp() {
    return unless(!floatingIps().isEmpty(), "nothing active on " + node + " has a floating IP");
  }

  private Optional<String> cannotBeCutOff(NodeName of) {
    return unless(
        fenceAddresses(of).stream().allMatch(address -> IpAddress.parse(address).isPresent()),
        "only the route to an IP address can be cut, not to a host name");
  }

  private static Optional<String> unless(boolean holds, String why) {
    return holds ? Optional.empty() : Optional.of(why);
  }

  Optional<IpAddress> witnessAddress() {
    return cluster
        .policy()
        .witness()
        .map(cluster::node)
        .flatMap(witness -> witness.ssh().address().or(witness::address));
  }

  /** The expected outcome, in one sentence. */
  public String expected() {
    String others = successors().stream().map(NodeName::text).collect(Collectors.joining(" or "));
    if (isShared() || isUpToMajority()) {
      return ofBoth(others);
    }
    return switch (failure) {
      case POWER, HANG ->
          isAutomatic()
              ? "%s takes over automatically, and %s rejoins".formatted(others, node)
              : "everything restarts automatically once %s has booted".formatted(node);
      case LINK ->
          "%s continues after some seconds, and the other replica is resynced".formatted(node);
      case LAN -> UNDISTURBED;
      case LINKS ->
          isAutomatic()
              ? "%s continues; %s is fenced first, and rejoins".formatted(node, others)
              : "%s continues, and the other replica is resynced".formatted(node);
      case DISK ->
          (isAutomatic()
                  ? "%s continues with the replica on %s, which then takes over"
                  : "%s continues with the replica on %s")
              .formatted(node, others);
      case SERVICE -> "the killed processes are restarted";
      case BMC ->
          hasWatchdog()
              ? "%s takes over once the watchdog of %s must have expired".formatted(others, node)
              : "no takeover until the BMC of %s answers; then %s takes over"
                  .formatted(node, others);
      case STANDBY ->
          hasWatchdog()
              ? "%s continues once %s"
                  .formatted(
                      node,
                      cluster.policy().witness().isPresent()
                          ? "it has the witness's vote"
                          : "the watchdog of " + others + " must have expired")
              : "%s is suspended until the BMC of %s answers, and then continues"
                  .formatted(node, others);
      case ISOLATE, COROSYNC ->
          "%s is fenced, %s takes over, and %s rejoins".formatted(node, others, node);
      case REBOOT, NIC -> others + " takes over";
      case ADDRESS -> "the floating IP is put back, and nothing is restarted";
      case FREEZE -> "the service is restarted";
      case BROKEN ->
          "%s gives up, and the service runs on %s again once that is back".formatted(others, node);
      case FULL -> "nothing moves, and the service runs again once there is space";
      case WITNESS -> "nothing is interrupted";
      case SECOND ->
          "%s does not take over with its stale replica: everything restarts once %s is back"
              .formatted(others, node);
    };
  }

  private String ofBoth(String others) {
    return switch (failure) {
      case POWER, HANG ->
          "%s continues once %s is fenced, and %s rejoins".formatted(others, node, node);
      case LAN -> UNDISTURBED;
      case LINK, LINKS, SECOND ->
          "one of %s and %s is fenced and rejoins, and the other one continues"
              .formatted(node, others);
      case DISK -> "%s continues with the replica on %s".formatted(node, others);
      case SERVICE -> "the killed processes are restarted";
      case BMC -> "%s does not continue until the BMC of %s answers".formatted(others, node);
      case STANDBY, ISOLATE, REBOOT, COROSYNC, ADDRESS, FREEZE, NIC, BROKEN, FULL, WITNESS ->
          throw new IllegalStateException("This is a bug in Cairn: no such drill here: " + failure);
    };
  }

  /**
   * When two nodes lose each other, the one that keeps quorum with the remaining nodes continues.
   */
  private boolean isUpToMajority() {
    Stream<NodeName> deciding =
        cluster.layers().values().stream()
            .filter(layer -> layer instanceof Drbd resource && isAutomatic(resource))
            .flatMap(resource -> cluster.nodesOf(resource).stream());
    return failure == Failure.LINKS && isAutomatic() && deciding.distinct().count() > 2;
  }

  /** Whether both nodes are active at the same time. */
  boolean isShared() {
    return resources.stream().anyMatch(Drbd::isShared);
  }

  /** The node on which the resources must be active in the end. */
  public End end() {
    boolean returns = cluster.policy().failback() && isAutomatic();
    if (isShared() || isUpToMajority() || returns) {
      return End.ANY_NODE;
    }
    return switch (failure) {
      case POWER, DISK -> isAutomatic() ? End.OTHER_NODE : End.SAME_NODE;
      case HANG, BMC, ISOLATE, REBOOT, COROSYNC, NIC -> End.OTHER_NODE;
      case LINK, LAN, LINKS, STANDBY, ADDRESS, BROKEN, FULL, WITNESS -> End.SAME_NODE;
      // The resync may end before Pacemaker has started on the returning node, and then either
      // replica can be promoted. A stale one would lack the records written since the cut.
      case SECOND -> End.ANY_NODE;
      case SERVICE, FREEZE -> End.ANY_NODE;
    };
  }

  /** How often the writing node may change: twice if the drill expects a failover and a return. */
  int allowedChanges() {
    return failure == Failure.BROKEN || cluster.policy().failback() ? 2 : 1;
  }

  /** The steps that inject the fault; each fault ends automatically. */
  public List<Step> steps() {
    return new FaultInjection(this).steps();
  }

  /** The file systems that are active on the node, and can fail over. */
  public List<FileSystem> fileSystems() {
    return over().filter(FileSystem.class::isInstance).map(FileSystem.class::cast).toList();
  }

  private Stream<Layer> over() {
    return resources.stream().flatMap(resource -> cluster.upFrom(resource).stream()).distinct();
  }

  List<String> services() {
    return over()
        .filter(
            layer ->
                switch (layer) {
                  case Guest _ -> true;
                  // otherwise the service's own unit decides about restarts
                  case Application _ -> isAutomatic();
                  case ExistingLayer _,
                      Partition _,
                      Raid _,
                      Luks _,
                      LvmLayer _,
                      Drbd _,
                      FileSystem _,
                      TopLayer _ ->
                      false;
                })
        .flatMap(layer -> Units.active(layer, cluster).stream())
        .toList();
  }

  /** The other nodes that have a replica of a resource that is active there. */
  public List<NodeName> others() {
    return others(resources.stream());
  }

  /** The nodes that may take over; the node of a third replica never does so automatically. */
  List<NodeName> successors() {
    return isAutomatic() ? others(resources.stream().filter(this::isAutomatic)) : others();
  }

  private List<NodeName> others(Stream<Drbd> of) {
    return of.flatMap(resource -> cluster.nodesOf(resource).stream())
        .distinct()
        .filter(other -> !other.equals(node))
        .toList();
  }

  boolean isAutomatic() {
    return resources.stream().anyMatch(this::isAutomatic);
  }

  private boolean isAutomatic(Drbd resource) {
    return cluster.failover(resource) == Failover.AUTOMATIC;
  }

  List<String> replicationAddresses() {
    return others().stream()
        .flatMap(
            other ->
                Stream.concat(
                        cluster.node(other).address().stream(),
                        cluster.tunnelEnds(other, node).map(Tunnel.End::address))
                    .distinct())
        .map(IpAddress::toString)
        .toList();
  }

  List<String> lan() {
    return others().stream()
        // a cut of an endpoint would also be one of replication
        .flatMap(
            other ->
                cluster.node(other).ssh().address().stream()
                    .filter(
                        address ->
                            cluster
                                .tunnelEnds(other, node)
                                .noneMatch(end -> end.endpoint().equals(address))))
        .map(IpAddress::toString)
        .filter(address -> !replicationAddresses().contains(address))
        .distinct()
        .toList();
  }

  List<Vip> floatingIps() {
    return over().filter(Vip.class::isInstance).map(Vip.class::cast).toList();
  }

  /** The services that declare {@code ready}. */
  List<Application> monitored() {
    return over()
        .filter(Application.class::isInstance)
        .map(Application.class::cast)
        .filter(service -> service.ready().isPresent())
        .toList();
  }

  /** A client for each service on the node that has a port and a floating IP. */
  public List<ServiceClient> serviceClients() {
    NodeName from =
        cluster.nodes().keySet().stream()
            .filter(each -> !each.equals(node) && !others().contains(each))
            // another site may have no route to the address
            .filter(
                each ->
                    floatingIps().stream()
                        .allMatch(
                            ip -> ip.sites().addressOn(each).equals(ip.sites().addressOn(node))))
            .findFirst()
            .orElse(failure == Failure.STANDBY ? node : others().getFirst());
    List<NodeName> servers = Stream.concat(Stream.of(node), others().stream()).toList();
    return over()
        .flatMap(layer -> ServiceClient.of(layer, servers, from, cluster).stream())
        .toList();
  }

  boolean hasWatchdog() {
    return cluster.node(node).fencing().watchdog();
  }

  /** The addresses of that node's fence devices. */
  List<String> fenceAddresses(NodeName of) {
    return cluster.node(of).fencing().devices().stream().map(Fence::address).distinct().toList();
  }
}
