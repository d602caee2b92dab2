package io.cairn.proposal.audit;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.graph.name.NodeName;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.proposal.foreign.FstabEntry;
import io.cairn.proposal.foreign.ManagedResource;
import io.cairn.proposal.foreign.ResourceGroup;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The checks of each server's arrays and boot configuration, and of the files that must be equal.
 */
record ServerAudit(ForeignCluster cluster) {
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    for (ForeignServer server : cluster.servers()) {
      server.unknown().forEach((probe, why) -> findings.add(unknown(server, probe, why)));
      server.degradedArrays().forEach(array -> findings.add(degraded(server, array)));
      findings.addAll(mountsAtBoot(server));
      findings.addAll(servicesAtBoot(server));
      findings.addAll(guestsAtBoot(server));
    }
    if (cluster.cib().isPresent()) {
      equal("corosync.conf", server -> server.cib().map(_ -> server.corosync()))
          .ifPresent(findings::add);
    } else {
      equal(
              "haresources",
              server ->
                  server
                      .heartbeat()
                      .map(files -> files.groups().stream().map(ResourceGroup::source).toList()))
          .ifPresent(findings::add);
    }
    return findings;
  }

  private Optional<Finding> equal(
      String file, Function<ForeignServer, Optional<List<String>>> lines) {
    Map<NodeName, Set<String>> statements = new LinkedHashMap<>();
    cluster
        .servers()
        .forEach(
            server ->
                lines
                    .apply(server)
                    .ifPresent(own -> statements.put(server.name(), new TreeSet<>(own))));
    return differences(file, statements);
  }

  /** The finding about the statements that only some nodes have. */
  static Optional<Finding> differences(String object, Map<NodeName, Set<String>> statements) {
    List<String> own = new ArrayList<>();
    statements.forEach(
        (node, lines) ->
            lines.stream()
                .filter(
                    line -> !statements.values().stream().allMatch(other -> other.contains(line)))
                .forEach(line -> own.add(node + ": " + line)));
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_FILES_DIFFER)
                .at(Location.of(object))
                .saw(String.join("; ", own), "the same on all nodes")
                .because(
                    "The difference takes effect at the next reboot or failover.",
                    "Decide which version is right, and copy it to the other nodes."));
  }

  private static Finding unknown(ForeignServer server, String probe, String why) {
    return Finding.warning(Code.ADOPT_NOT_CHECKED)
        .at(Location.on(server.name(), probe))
        .saw(why, "an answer")
        .because("The health check is incomplete.", "Repair the cause, and run the command again.");
  }

  private static Finding degraded(ForeignServer server, String array) {
    return Finding.warning(Code.ADOPT_ARRAY_DEGRADED)
        .at(Location.on(server.name(), array))
        .saw("a member is missing or has failed", "all members")
        .because(
            "The array has less redundancy than it was built with, or none.",
            "Find the member to replace, on " + server.name() + ":\n  mdadm --detail " + array);
  }

  private List<Finding> mountsAtBoot(ForeignServer server) {
    return server.fstab().stream()
        .filter(FstabEntry::isMountedAtBoot)
        .filter(
            entry ->
                cluster
                    .resourceBelow(entry.device())
                    .filter(it -> cluster.isManaged(it) || it.option("become-primary-on").isEmpty())
                    .isPresent())
        .map(
            entry ->
                Finding.warning(Code.ADOPT_MOUNTED_AT_BOOT)
                    .at(Location.on(server.name(), "/etc/fstab"))
                    .saw(
                        entry.device() + " on " + entry.directory() + " with " + entry.options(),
                        "noauto")
                    .because(
                        "A DRBD resource is secondary at boot. The mount fails, and without 'nofail' the node stops in emergency mode.",
                        "Add the option 'noauto'."))
        .toList();
  }

  private List<Finding> servicesAtBoot(ForeignServer server) {
    Stream<String> services =
        cluster.managed().stream()
            .flatMap(group -> group.all(ManagedResource.SystemService.class).stream())
            .map(ManagedResource.SystemService::name);
    // Heartbeat's drbddisk only promotes, and relies on drbd.service; so does an unmanaged resource
    boolean startsDrbd =
        server.cib().isPresent()
            && !server.drbd().resources().isEmpty()
            && server.drbd().resources().values().stream().allMatch(cluster::isManaged);
    return Stream.concat(services, startsDrbd ? Stream.of("drbd") : Stream.of())
        .filter(server::startsAtBoot)
        .map(
            service ->
                Finding.warning(Code.ADOPT_STARTS_AT_BOOT)
                    .at(Location.on(server.name(), service + ".service"))
                    .saw("enabled", "disabled")
                    .because(
                        "After a reboot it starts on the standby too, without its data.",
                        "Disable it, without stopping it, on "
                            + server.name()
                            + ":\n  systemctl disable "
                            + service
                            + ".service"))
        .toList();
  }

  private List<Finding> guestsAtBoot(ForeignServer server) {
    return server.guestDisks().stream()
        .filter(disk -> disk.startsAtBoot() && cluster.resourceHolding(disk.path()).isPresent())
        .map(
            disk ->
                Finding.warning(Code.ADOPT_STARTS_AT_BOOT)
                    .at(Location.on(server.name(), disk.title()))
                    .saw("autostart, with its data on DRBD", "no autostart")
                    .because(
                        "Its storage is not available at boot, and the guest may be running on the other node.",
                        "Turn its autostart off: lxc.start.auto = 0, or virsh autostart --disable."))
        .toList();
  }
}
