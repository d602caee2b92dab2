package io.cairn.proposal.audit;

import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.proposal.foreign.DrbdConf;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of one resource's configuration (drbd.conf-8.4(5)). */
record DrbdConfAudit(DrbdConf.Resource resource) {
  /** The after-sb policies that never discard a write, unless after-sb-0pri does. */
  private static final Set<String> HARMLESS =
      Set.of("disconnect", "discard-zero-changes", "consensus");

  List<Finding> findings() {
    return Stream.of(discarding(), kernelNames(), dualPrimary()).flatMap(Optional::stream).toList();
  }

  private Location location() {
    return Location.of("DRBD resource " + resource.name());
  }

  private Optional<Finding> discarding() {
    String policies =
        resource.options().entrySet().stream()
            .filter(it -> it.getKey().startsWith("after-sb-") && !HARMLESS.contains(it.getValue()))
            .map(it -> it.getKey() + " " + it.getValue())
            .collect(Collectors.joining(", "));
    return policies.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_DISCARDS_DATA)
                .at(location())
                .saw(policies, "disconnect")
                .because(
                    "After a split brain, DRBD overwrites the writes of one node without asking.",
                    "Set these options to 'disconnect' on all nodes, then:\n  drbdadm adjust "
                        + resource.name()));
  }

  private Optional<Finding> kernelNames() {
    String disks =
        resource.replicas().values().stream()
            .map(DrbdConf.Replica::disk)
            .filter(disk -> disk.matches("/dev/((s|v|h|xv)d[a-z]+\\d*|nvme\\d+n\\d+(p\\d+)?)"))
            .distinct()
            .collect(Collectors.joining(", "));
    return disks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(Code.ADOPT_KERNEL_NAME)
                .at(location())
                .saw(disks, "a path in /dev/disk/by-id")
                .because(
                    "Kernel names can change at any boot. DRBD would then attach another disk, or none.",
                    "Name the disk by its ID. DRBD detaches a disk whose path changes, so adjust the resource only on the secondary."));
  }

  private Optional<Finding> dualPrimary() {
    boolean isRisky =
        resource.option("allow-two-primaries").filter(value -> !value.equals("no")).isPresent()
            && !fencing().equals("resource-and-stonith");
    return isRisky
        ? Optional.of(
            Finding.warning(Code.ADOPT_NO_RESOURCE_FENCING)
                .at(location())
                .saw(
                    "allow-two-primaries with fencing " + fencing(), "fencing resource-and-stonith")
                .because(
                    "With two primaries, every interruption of the link is a split brain.",
                    "Remove allow-two-primaries, or set 'fencing resource-and-stonith' with a fence-peer handler."))
        : Optional.empty();
  }

  private String fencing() {
    return resource.option("fencing").orElse("dont-care");
  }

  /** User's Guide 8.4, "Using resource-level fencing in Pacemaker clusters". */
  List<Finding> underPacemaker(boolean isDrbd9) {
    return unfenced(
        isDrbd9
            ? """
            Add to the resource on all nodes, and adjust it:
              net { fencing resource-only; }
              handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh"; }"""
            : """
            Add to the resource on all nodes, and adjust it:
              disk { fencing resource-only; }
              handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.sh"; after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh"; }""");
  }

  List<Finding> underHeartbeat() {
    return unfenced(
        "Set 'fencing resource-only' with dopd as the fence-peer handler, or move to Pacemaker.");
  }

  private List<Finding> unfenced(String fix) {
    // outdate-peer is the handler's name up to DRBD 8.2; DRBD 9 can use quorum instead
    boolean hasHandler =
        resource.option("fence-peer").or(() -> resource.option("outdate-peer")).isPresent();
    boolean hasQuorum = resource.option("quorum").filter(value -> !value.equals("off")).isPresent();
    return hasQuorum || (hasHandler && !fencing().equals("dont-care"))
        ? List.of()
        : List.of(
            Finding.warning(Code.ADOPT_NO_RESOURCE_FENCING)
                .at(location())
                .saw(
                    "fencing " + fencing() + (hasHandler ? "" : ", no fence-peer handler"),
                    "resource-level fencing")
                .because(
                    "If the replication link fails first and the primary later, the cluster promotes a replica that lacks all writes in between.",
                    fix));
  }
}
