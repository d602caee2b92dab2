package io.cairn.proposal.audit;

import io.cairn.contract.ConnectionState;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The checks of the running DRBD resources, and of their files across the nodes. */
record DrbdStateAudit(ForeignCluster cluster) {
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (DrbdConf.Resource resource : cluster.drbd().resources().values()) {
      notSurveyed(resource).ifPresent(findings::add);
      differences(resource).ifPresent(findings::add);
      for (ForeignServer server : cluster.serversOf(resource)) {
        state(resource, server).ifPresent(findings::add);
        drift(resource, server).ifPresent(findings::add);
      }
    }
    return findings;
  }

  private Optional<Finding> notSurveyed(DrbdConf.Resource resource) {
    List<String> missing = new ArrayList<>(cluster.drbd().nodes(resource));
    cluster.servers().forEach(server -> missing.remove(server.name().text()));
    if (cluster.drbd().nodes(resource).isEmpty()) {
      missing.add("its floating peers");
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_NOT_CHECKED)
                .at(Location.of("DRBD resource " + resource.name()))
                .saw("not surveyed: " + String.join(", ", missing), "all nodes of the resource")
                .because(
                    "The state of a replica is unknown.",
                    "Name all nodes of the cluster on the command line. Check a resource with floating peers by hand."));
  }

  private Optional<Finding> differences(DrbdConf.Resource resource) {
    // a server whose files cannot be read is reported as such
    Map<NodeName, Set<String>> statements = new LinkedHashMap<>();
    cluster.serversOf(resource).stream()
        .filter(ForeignServer::hasReadableDrbd)
        .forEach(server -> statements.put(server.name(), statements(resource, server)));
    return ServerAudit.differences("DRBD resource " + resource.name(), statements);
  }

  private static Set<String> statements(DrbdConf.Resource resource, ForeignServer server) {
    DrbdConf.Resource own = server.drbd().resources().get(resource.name());
    if (own == null) {
      return Set.of("no such resource");
    }
    Set<String> statements = new TreeSet<>();
    own.options().forEach((key, value) -> statements.add(key + " " + value));
    own.replicas()
        .forEach(
            (node, replica) ->
                statements.add(
                    "on %s: %s, disk %s, meta-disk %s, %s:%s"
                        .formatted(
                            node,
                            replica.device(),
                            replica.disk(),
                            replica.metadata(),
                            replica.address(),
                            replica.port())));
    return statements;
  }

  private static Optional<Finding> state(DrbdConf.Resource resource, ForeignServer server) {
    Location location = Location.on(server.name(), "DRBD resource " + resource.name());
    if (server.runsDrbd9() || resource.volumes() > 1) {
      return Optional.of(
          Finding.warning(Code.ADOPT_NOT_CHECKED)
              .at(location)
              .saw(server.runsDrbd9() ? "DRBD 9" : "several volumes", "DRBD 8.4, with one volume")
              .because(
                  "Cairn cannot tell whether this resource is replicating.",
                  "Check it on " + server.name() + ":\n  drbdadm status " + resource.name()));
    }
    Optional<ProcDrbd.Minor> state = server.state(resource);
    // a stacked resource is up on only one node of its pair
    boolean isSound =
        state
            .map(it -> it.isConnected() && it.isUpToDate() && !it.isSuspended())
            .orElseGet(() -> !resource.replicas().containsKey(server.name().text()));
    return isSound
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_NOT_REPLICATED)
                .at(location)
                .saw(
                    state
                        .map(
                            it ->
                                it.connectionWord()
                                    + ", "
                                    + it.disk()
                                    + (it.isSuspended() ? ", I/O suspended" : ""))
                        .orElse("down"),
                    "Connected, UpToDate/UpToDate")
                .because(
                    "The data has at most one current replica.",
                    "Unless a resync is running, look for a split brain or a disk error, on "
                        + server.name()
                        + ":\n  journalctl --dmesg | grep drbd"));
  }

  private static Optional<Finding> drift(DrbdConf.Resource resource, ForeignServer server) {
    List<String> commands = server.adjustments(resource);
    // a resource that is down or StandAlone always needs commands, and is reported as such
    boolean isUp =
        server
            .state(resource)
            .filter(it -> it.connection() != ConnectionState.STANDALONE)
            .isPresent();
    return commands.isEmpty() || !isUp
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_NOT_APPLIED)
                .at(Location.on(server.name(), "DRBD resource " + resource.name()))
                .saw(
                    "drbdadm adjust would run: " + String.join(", ", commands), "nothing to adjust")
                .because(
                    "The resource comes up with other settings after the next reboot, and these have never been tried.",
                    "Compare them, on "
                        + server.name()
                        + ":\n  drbdadm --dry-run adjust "
                        + resource.name()));
  }
}
