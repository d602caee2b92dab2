package io.cairn.engine.drbd.check;

import io.cairn.contract.ConnectionState;
import io.cairn.contract.Context;
import io.cairn.contract.DiskState;
import io.cairn.contract.DrbdRole;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.command.DrbdCommands;
import io.cairn.engine.drbd.plan.ReplicaRebuild;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.plan.SplitBrain;
import io.cairn.engine.drbd.state.DrbdPaths;
import io.cairn.engine.drbd.state.ProcDrbd;
import io.cairn.graph.name.NodeName;
import io.cairn.graph.policy.Failover;
import io.cairn.graph.unit.Size;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checks of one replica's kernel state, and of two replicas against each other. */
public record ReplicaRules(ResourceView view, Context context) {

  Stream<Finding> on(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return Stream.of(
            lostDisk(on, minor),
            unproved(on, minor),
            suspended(on, minor),
            paused(on, minor),
            differs(on, minor))
        .flatMap(Optional::stream);
  }

  private Location place(ResourceView.OnNode on) {
    return Location.replica(view.name(), on.node());
  }

  private Optional<Finding> lostDisk(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    if (!minor.disk().local().isDetached() || !view.isBroughtUp(on) || view.isSingle()) {
      return Optional.empty();
    }
    return Optional.of(
        hasCurrentPeer(on, minor) ? replaceableDisk(on, minor) : lastDisk(on, minor));
  }

  /** A disconnected secondary calls itself UpToDate too. */
  private boolean hasCurrentPeer(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return minor.disk().peer() == DiskState.UP_TO_DATE
        || view.on(view.peerOf(on.node()))
            .filter(peer -> peer.isPrimary() && peer.isUpToDate())
            .isPresent();
  }

  private Finding replaceableDisk(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return Finding.warning(Code.DRBD_DISKLESS)
        .at(place(on))
        .saw("disk " + minor.disk().local(), "UpToDate")
        .because(
            "DRBD detaches a disk after an I/O error. The node now uses the peer's replica only.",
            "Look for disk errors. Replace the disk with a blank one, change its path in the file if necessary, and apply."
                + " If the disk is sound, attach it again:\n  journalctl --dmesg | grep -i error\n  "
                + attach()
                + demotion(minor)
                + metadataDevice());
  }

  private String metadataDevice() {
    return view.declared().metadata().isPresent()
        ? "\nThe failed disk may be the metadata device. If so, replace that one, and blank the backing device."
        : "";
  }

  private Finding lastDisk(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return Finding.warning(Code.DRBD_DISKLESS)
        .at(place(on))
        .saw("disk " + minor.disk().local(), "UpToDate")
        .because(
            "DRBD detaches a disk after an I/O error. The peer's replica is not known to be up to date.",
            "Keep this disk: it may have the only complete copy. Look for its errors, and attach it again:\n  journalctl --dmesg | grep -i error\n  "
                + attach()
                + demotion(minor));
  }

  /**
   * A disconnected primary would write to the attached disk without a new data generation
   * (drbd_nl.c, drbd_adm_attach).
   */
  private String demotion(ProcDrbd.Minor minor) {
    return minor.isPrimary() && !minor.isConnected()
        ? "\nA primary without its peer must be demoted before that:\n  systemctl stop %s %s"
            .formatted(DrbdPaths.target(view.name()), DrbdPaths.primaryUnit(view.name()))
        : "";
  }

  /** An error, so that no plan promotes this replica. A rebuild has its own rule. */
  private Optional<Finding> unproved(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    if (!minor.isUpToDate()
        || !minor.disk().peer().isDetached()
        || minor.isPrimary()
        || minor.role().peer() == DrbdRole.PRIMARY
        || view.wasLastPrimary(on)
        || ReplicaRebuild.of(view).isPresent()
        || context.mayDestroy(view.declared())) {
      return Optional.empty();
    }
    NodeName peer = view.peerOf(on.node());
    return Optional.of(
        Finding.error(Code.DRBD_UNPROVED_REPLICA)
            .at(place(on))
            .saw(
                "connected to " + peer + ", which has no disk",
                "a comparison with the replica on " + peer)
            .because(
                "DRBD calls any replica UpToDate beside a diskless peer. The missing disk may have newer writes.",
                "Bring that disk back, then on %1$s:\n  %4$s\nIf it is lost for good, power %1$s off, and discard any such writes:\n  cairn failover %2$s %3$s --accept-data-loss %2$s"
                    .formatted(peer, view.name(), on.node(), attach())));
  }

  /** drbdadm alone would attach any disk with external metadata. */
  private String attach() {
    if (view.declared().metadata().isPresent()) {
      return DrbdCommands.adjust(view.declared()).toShell();
    }
    return "drbdadm attach " + view.name();
  }

  public boolean awaitsFencing(ResourceView.OnNode on) {
    return context.cluster().failover(view.declared()) == Failover.AUTOMATIC
        && on.isPrimary()
        && on.minor().filter(minor -> minor.isSuspended() && !minor.isConnected()).isPresent();
  }

  private Optional<Finding> suspended(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    if (awaitsFencing(on)) {
      NodeName peer = view.peerOf(on.node());
      return Optional.of(
          Finding.error(Code.DRBD_IO_SUSPENDED)
              .at(place(on))
              .saw(peer + " is lost, and not fenced yet", "running I/O")
              .because(
                  "DRBD blocks client I/O until %s can no longer take over with its outdated replica."
                      .formatted(peer),
                  "I/O resumes when %1$s is fenced or reconnects. If fencing fails, make sure that %1$s is powered off, then:\n  cairn failover %2$s %3$s"
                      .formatted(peer, view.name(), on.node())));
    }
    // the target of an interrupted live migration stays suspended as a secondary, until it
    // reconnects or is promoted (drbd_state.c, susp_fen); the lost peer has its own finding
    boolean isIdle =
        !on.isPrimary()
            && !minor.isConnected()
            && context.cluster().failover(view.declared()) == Failover.AUTOMATIC;
    return minor.isSuspended() && !isIdle
        ? Optional.of(
            Finding.error(Code.DRBD_IO_SUSPENDED)
                .at(place(on))
                .saw("flags " + minor.flags(), "running I/O")
                .because(
                    "I/O was suspended by hand ('drbdadm suspend-io'). Every read and write blocks, and so would a plan.",
                    "To resume it, on " + on.node() + ":\n  drbdadm resume-io " + view.name()))
        : Optional.empty();
  }

  /** Reported on the node that paused the resync; the peer only shows that it is paused. */
  private Optional<Finding> paused(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return minor.isPaused() && minor.isPausedHere()
        ? Optional.of(
            Finding.warning(Code.DRBD_RESYNC_PAUSED)
                .at(place(on))
                .saw("flags " + minor.flags(), "a running resync")
                .because(
                    "One replica stays inconsistent until the resync is resumed.",
                    "On " + on.node() + ":\n  drbdadm resume-sync " + view.name()))
        : Optional.empty();
  }

  private Optional<Finding> differs(ResourceView.OnNode on, ProcDrbd.Minor minor) {
    return minor.connection() == ConnectionState.CONNECTED
            && minor.isUpToDateOnBoth()
            && minor.outOfSync().filter(size -> size.bytes() > 0).isPresent()
        ? Optional.of(
            Finding.warning(Code.DRBD_OUT_OF_SYNC)
                .at(place(on))
                .saw(minor.outOfSync().orElseThrow() + " out of sync", "none")
                .because(
                    "An online verify found blocks that differ between the nodes. Blocks that were being rewritten at that moment,"
                        + " above all in swap space, can be reported without any fault (drbd.conf-8.4(5), \"Notes on data integrity\").",
                    fullResyncFix()
                        + "\nThen 'cairn verify "
                        + view.name()
                        + "' again. Only if blocks still differ, look for a faulty disk, memory or link."))
        : Optional.empty();
  }

  // a disconnect starts a new generation only on a primary, and equal generations are not resynced
  // (drbd_state.c, after_state_ch)
  private String fullResyncFix() {
    Optional<NodeName> primary =
        view.seen().stream()
            .filter(ResourceView.OnNode::isPrimary)
            .map(ResourceView.OnNode::node)
            .findFirst();
    String again = "drbdadm disconnect %1$s && drbdadm connect %1$s".formatted(view.name());
    return primary
        .map(node -> "These blocks are resynced from " + node + ", on " + node + ":\n  " + again)
        .orElseGet(
            () ->
                "On the node with the valid replica, which is briefly promoted:\n"
                    + "  drbdadm primary %1$s && %2$s && drbdadm secondary %1$s"
                        .formatted(view.name(), again));
  }

  /** Neither replica can be resynced from the other without loss. */
  Finding parted(SplitBrain split) {
    String seen =
        split.sides().stream()
            .map(side -> side(side, split.past()))
            .collect(Collectors.joining(" "));
    return switch (split.past()) {
      case COMMON ->
          Finding.error(Code.DRBD_SPLIT_BRAIN)
              .at(Location.of(view.name()))
              .saw(seen, "two replicas of the same data")
              .because(
                  "Both nodes were written to while disconnected. DRBD reconnects them only after the changes of one node are"
                      + " discarded, and that is your decision.",
                  "Look at both sides, save what you need, then:\n  cairn resolve "
                      + view.name()
                      + " --keep NODE");
      case NONE ->
          Finding.error(Code.DRBD_UNRELATED_DATA)
              .at(Location.of(view.name()))
              .saw(seen, "two replicas of the same data")
              .because(
                  "The replicas have no generation identifier in common: one disk belongs to another resource, or was away for"
                      + " too long. DRBD cannot connect them.",
                  "Find out which disk holds the data of "
                      + view.name()
                      + ". If you need the data on the other disk, replace that disk with a blank one. Otherwise overwrite it with a"
                      + " full resync from NODE:\n  cairn resolve "
                      + view.name()
                      + " --keep NODE");
    };
  }

  private String side(SplitBrain.Side side, SplitBrain.Past past) {
    // the disks are named if one of them holds unrelated data
    String what =
        switch (past) {
          case COMMON ->
              side.changed().map(Size::toString).orElse("an unknown amount") + " changed";
          case NONE -> context.deviceBelow(view.declared(), side.node()).text();
        };
    String roles = side.lastRoleChange().map(word -> ", last change of role " + word).orElse("");
    String parted = side.partedAt().map(time -> ", disconnected since " + time).orElse("");
    String written = side.lastWrite().map(time -> ", last written " + time).orElse("");
    return "%s: %s, %s%s%s%s."
        .formatted(side.node(), side.roleText(), what, written, roles, parted);
  }
}
