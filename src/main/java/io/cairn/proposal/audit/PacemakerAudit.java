package io.cairn.proposal.audit;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.proposal.foreign.CibPrimitive;
import io.cairn.proposal.foreign.DrbdConf;
import io.cairn.proposal.foreign.ForeignCib;
import io.cairn.proposal.foreign.ForeignCluster;
import io.cairn.proposal.foreign.ForeignServer;
import io.cairn.proposal.foreign.ManagedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a CIB and of Corosync's links. */
record PacemakerAudit(ForeignCib cib, ForeignCluster cluster) {
  private static final Location CIB = Location.of("Pacemaker");

  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    Stream.of(fencing(), maintenance(), oneLink()).flatMap(Optional::stream).forEach(findings::add);
    cib.locations().stream()
        .filter(id -> id.matches("(cli-prefer|cli-ban|cli-standby|drbd-fence-by-handler)-.*"))
        .forEach(id -> findings.add(leftover(id)));
    cluster.servers().stream()
        .filter(server -> server.cib().isPresent() && !server.runsPacemaker())
        .forEach(server -> findings.add(stopped(server)));
    if (cib.hasResourceSets()) {
      findings.add(resourceSets());
    } else {
      cib.primitives().forEach(primitive -> constraints(primitive).ifPresent(findings::add));
    }
    return findings;
  }

  private Optional<Finding> fencing() {
    List<String> unfenced =
        cluster.servers().stream()
            .filter(server -> server.cib().isPresent() && !cib.canFence(server.name().text()))
            .map(server -> server.name().text())
            .toList();
    return cib.isFencingEnabled() && unfenced.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_NO_FENCING)
                .at(CIB)
                .saw(
                    cib.isFencingEnabled()
                        ? "no fence device for " + String.join(", ", unfenced)
                        : "stonith-enabled=false",
                    "a fence device for each node")
                .because(
                    "If the nodes lose contact, both start the resources and the replicas diverge. With STONITH enabled but no device, nothing fails over.",
                    "Configure a fence device for each node, or SBD with a witness. Test it, then:\n  crm_attribute --name stonith-enabled --update true"));
  }

  private Optional<Finding> maintenance() {
    return cib.suspensions().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_MAINTENANCE_MODE)
                .at(CIB)
                .saw(
                    String.join(", ", cib.suspensions()),
                    "no maintenance mode, standby or unmanaged resource")
                .because(
                    "The resources concerned do not fail over.",
                    "Once the maintenance is over, remove these attributes."));
  }

  private static Finding stopped(ForeignServer server) {
    return Finding.warning(Code.ADOPT_PACEMAKER_DOWN)
        .at(Location.of(server.name()))
        .saw("only a stored CIB", "a running Pacemaker")
        .because(
            "This node cannot take over.",
            "Find out why it is stopped, on "
                + server.name()
                + ":\n  journalctl --unit=corosync --unit=pacemaker");
  }

  private Optional<Finding> oneLink() {
    long links =
        cluster.servers().stream()
            .flatMap(server -> server.corosync().stream())
            .filter(line -> line.matches("(ring\\d_addr|ringnumber|linknumber) ?:.*"))
            .map(line -> line.replaceFirst("_addr.*", "").replaceAll("\\D", ""))
            .distinct()
            .count();
    return links == 1
        ? Optional.of(
            Finding.note(Code.ADOPT_ONE_LINK)
                .at(Location.of("corosync.conf"))
                .saw("one link", "two links, over separate networks")
                .because(
                    "The loss of one cable or switch separates the nodes.",
                    "Add a second link: ring1_addr in corosync.conf, or another medium in ha.cf."))
        : Optional.empty();
  }

  private static Finding leftover(String id) {
    return Finding.warning(Code.ADOPT_LEFTOVER_CONSTRAINT)
        .at(CIB)
        .saw(id, "no such constraint")
        .because(
            "A manual move or DRBD's fence-peer handler created it. It pins the resource to a node, or keeps it from failing over.",
            "If all replicas are UpToDate and connected:\n  cibadmin --delete --xpath \"//rsc_location[@id='"
                + id
                + "']\"");
  }

  private static Finding resourceSets() {
    return Finding.warning(Code.ADOPT_NOT_CHECKED)
        .at(CIB)
        .saw("constraints with resource sets", "")
        .because(
            "Cairn has not checked that file systems follow the DRBD primary.",
            "Check their colocation and order constraints by hand.");
  }

  private Optional<Finding> constraints(CibPrimitive primitive) {
    Optional<DrbdConf.Resource> below =
        switch (primitive.resource()) {
          case ManagedResource.Mount mount -> cluster.resourceBelow(mount.device());
          case ManagedResource.ActiveVolumeGroup group -> cluster.resourceBelowGroup(group.name());
          case ManagedResource.DrbdPrimary _,
              ManagedResource.FloatingIp _,
              ManagedResource.SystemService _,
              ManagedResource.NfsExport _,
              ManagedResource.NfsDaemon _,
              ManagedResource.Other _ ->
              Optional.empty();
        };
    return below
        .flatMap(
            resource ->
                cib.primitives().stream()
                    .filter(
                        it ->
                            it.resource() instanceof ManagedResource.DrbdPrimary drbd
                                && drbd.name().equals(resource.name()))
                    .findFirst())
        .flatMap(drbd -> constraints(primitive, drbd));
  }

  private Optional<Finding> constraints(CibPrimitive primitive, CibPrimitive drbd) {
    List<String> missing = new ArrayList<>();
    if (!cib.isColocatedWithPrimary(primitive, drbd)) {
      missing.add("no colocation with the promoted role of " + drbd.id());
    }
    if (!cib.startsAfterPromotion(primitive, drbd)) {
      missing.add("no order after the promotion of " + drbd.id());
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_MISSING_CONSTRAINT)
                .at(CIB.within(primitive.id()))
                .saw(String.join("; ", missing), "both constraints, mandatory")
                .because(
                    "At a failover, Pacemaker may start it on the secondary, or before the promotion. The start then fails.",
                    "Add a colocation with score INFINITY and with-rsc-role Promoted, and an order with first-action promote."));
  }
}
