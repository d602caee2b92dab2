package io.cairn.engine.drbd.check;

import io.cairn.contract.Context;
import io.cairn.contract.OmittedLayers;
import io.cairn.diagnostic.Code;
import io.cairn.diagnostic.Finding;
import io.cairn.diagnostic.Location;
import io.cairn.engine.drbd.plan.DrbdGrowth;
import io.cairn.engine.drbd.plan.ResourceView;
import io.cairn.engine.drbd.state.DeclaredResources;
import io.cairn.graph.Manual;
import io.cairn.graph.policy.Failover;
import java.util.List;
import java.util.Optional;

/** The checks of a resource that has no peer yet, or is getting its first. */
record SingleReplicaRules(ResourceView view, Context context) {
  List<Finding> findings() {
    return view.seen().stream()
        .filter(on -> view.isSingle() || view.isConfiguredSingle(on.node()))
        .flatMap(
            on ->
                otherDisk(on).or(() -> view.isSingle() ? single(on) : combinedChange(on)).stream())
        .toList();
  }

  private Optional<Finding> single(ResourceView.OnNode on) {
    return context.mayDestroy(view.declared())
        ? Optional.empty()
        : Optional.of(
            hadPeer(on).or(() -> otherNode(on)).or(() -> lostDisk(on)).orElseGet(this::noPeerYet));
  }

  /**
   * Even another path to the same disk needs a detach (drbdadm_adjust.c, {@code disk_equal}), which
   * a primary without a peer refuses.
   */
  private Optional<Finding> otherDisk(ResourceView.OnNode on) {
    String declared = context.deviceBelow(view.declared(), on.node()).text();
    return view.file(on.node()).filter(_ -> on.isUpToDate()).stream()
        .flatMap(file -> file.ends().stream())
        .filter(end -> !end.disk().equals(declared))
        .findFirst()
        .map(
            end ->
                Finding.error(Code.DRBD_BACKING_VOLUME_CHANGES)
                    .at(Location.replica(view.name(), on.node()))
                    .saw("the only replica on " + end.disk(), declared)
                    .because(
                        "DRBD can change a backing device only while it reads from a peer.",
                        "Restore the former device in the file until the resource has its second replica."));
  }

  private Optional<Finding> otherNode(ResourceView.OnNode on) {
    return context.cluster().nodes().keySet().stream()
        .filter(node -> on.isNew() && !node.equals(on.node()))
        .filter(node -> OmittedLayers.on(node, context).hasResource(view.name().text()))
        .findFirst()
        .map(
            node ->
                Finding.error(Code.DRBD_PEERS_CHANGED)
                    .at(Location.replica(view.name(), on.node()))
                    .saw("the resource on " + node, "that node in its 'nodes'")
                    .because(
                        "The workloads would start a second time, without their data. Nothing was changed.",
                        "Declare the resource on both nodes, apply, and then move it."));
  }

  private Finding noPeerYet() {
    return Finding.note(Code.DRBD_NO_PEER_YET)
        .at(Location.of(view.name()))
        .saw("'peer: later'", "")
        .because(
            "Nothing is replicated: the loss of "
                + view.nodes().getFirst()
                + " or of its disk loses the data.",
            "Keep backups. To add the peer, see " + Manual.SECOND_SERVER + ".");
  }

  /** The resource file alone does not show this after the system was restored from a backup. */
  private Optional<Finding> hadPeer(ResourceView.OnNode on) {
    return on.ids()
        .filter(ids -> !ids.hasNeverSynced())
        .map(
            _ ->
                Finding.error(Code.DRBD_HAD_PEER)
                    .at(Location.replica(view.name(), on.node()))
                    .saw("a resync in its metadata", "a replica that was never copied")
                    .because(
                        "The peer may have taken over, and may have newer data.",
                        "Declare both nodes, and remove 'peer: later'."));
  }

  private Optional<Finding> lostDisk(ResourceView.OnNode on) {
    return on.minor()
        .filter(minor -> !minor.isUpToDate() && !on.isNew() && view.isBroughtUp(on))
        .map(
            minor ->
                Finding.error(Code.DRBD_NONE_UP_TO_DATE)
                    .at(Location.replica(view.name(), on.node()))
                    .saw("disk " + minor.disk().local(), "UpToDate")
                    .because(
                        "DRBD detaches a disk after an I/O error. This is the only replica, so all I/O fails.",
                        "Keep this disk: it has the only copy. Look for its errors; a reboot attaches it again:\n  journalctl --dmesg | grep -i error"));
  }

  private Optional<Finding> combinedChange(ResourceView.OnNode on) {
    return changeOfAPair(on)
        .map(
            change ->
                Finding.error(Code.DRBD_FIRST_PEER_FIRST)
                    .at(Location.of(view.name()))
                    .saw("the first peer together with " + change, "one change at a time")
                    .because(
                        "That change needs two replicas that are in sync. Nothing was changed.",
                        "Apply the file with only the second node added, and then the other change."));
  }

  private Optional<String> changeOfAPair(ResourceView.OnNode on) {
    if (DeclaredResources.isPartOfStack(view.declared(), context)) {
      return Optional.of("a third replica");
    }
    if (context.cluster().failover() == Failover.AUTOMATIC) {
      return Optional.of("automatic failover");
    }
    return Optional.of("a larger backing device")
        .filter(_ -> new DrbdGrowth(view, context).isDiskToGrow(on.node()));
  }
}
